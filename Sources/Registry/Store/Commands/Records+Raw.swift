import Paxos
import Replication

/// Writes registers as bytes, without a command: memberships, jobs, claims, the marks of sent messages, and forks.
extension Records {
    /// Replaces a register's content, unless `next` returns `nil`. Returns the version that the register then has.
    /// `next` runs on every attempt. See `Change` for `remembered`. `asStored` neither opens nor seals private values.
    @discardableResult
    func update(
        _ key: RegisterKey,
        remembered: UInt64? = nil,
        asStored: Bool = false,
        timeout: Duration? = nil,
        _ next: @escaping @Sendable (Version?) -> [UInt8]?
    ) async throws(RequestFailure) -> (version: Version?, isWritten: Bool) {
        let (layer, change) = (asStored ? stored : registers, Change(remembered: remembered, next: next))
        let outcome = await layer.propose(key, change, timeout: timeout ?? limits.commandTimeout)
        if case .chosen(let accepted) = outcome { return (accepted.version, true) }
        return (try outcome.version(), false)
    }

    /// Writes a register unless it exists, and returns its version, which may be another node's.
    func writeOnce(_ key: RegisterKey, _ content: [UInt8], remembered: UInt64? = nil) async throws(RequestFailure)
        -> Version
    {
        guard let version = try await update(key, remembered: remembered, { $0 == nil ? content : nil }).version else {
            throw .unknown
        }
        return version
    }
}
