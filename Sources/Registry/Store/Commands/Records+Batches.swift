import Numbering
import Paxos
import Replication

/// Waits for a quorum once for many records. A loop over single reads or commands takes a round trip for each.
extension Records {
    /// How many records long work changes in one step. A step has one timeout, and is held in memory.
    static let batchSize: Int = 2_000
    /// How many single requests run side by side when they can't be one batch.
    static let requestsAtOnce: Int = 128

    /// Reads registers from a quorum, and returns the outcomes in the same order.
    func outcomes(ofReading keys: [RegisterKey]) async -> [Outcome] {
        guard !keys.isEmpty else { return [] }
        if keys.count <= Batch.few { return await registers.read(keys, timeout: limits.commandTimeout) }
        return await BatchAdmission.offer(keys, isRead: true, within: limits) {
            await registers.read($0, timeout: limits.batchTimeout)
        }
    }

    /// Proposes changes that are no commands. A lone change doesn't wait behind bulk work.
    func outcomes(ofProposing changes: [(key: RegisterKey, change: Change)]) async -> [Outcome] {
        if changes.count == 1 {
            return [await registers.propose(changes[0].key, changes[0].change, timeout: limits.commandTimeout)]
        }
        return await propose(changes)
    }

    /// Proposes a few changes that must not wait, because what their caller has checked must still be true.
    func outcomes(ofProposingFew changes: [(key: RegisterKey, change: Change)]) async -> [Outcome] {
        await registers.propose(changes, timeout: limits.commandTimeout)
    }

    /// Runs commands together. A lone command doesn't wait behind bulk work, and gives a retry its first answer.
    func run<Record>(oneOrMore commands: [Command<Record>]) async -> [Answer<Versioned<Record>>] {
        if commands.count == 1 { return [await Answer.of { try await run(commands[0]) }] }
        return commands.isEmpty ? [] : await run(commands)
    }

    /// Reads records from a quorum, unless `LocalFallback` applies. A value is `nil` if its record does not exist.
    func latest<Record: StoredRecord>(_ keys: [RegisterKey], as type: Record.Type) async -> [Answer<Versioned<Record>?>]
    {
        let isLocal = keys.isEmpty || LocalFallback.takes(if: !status.isQuorumReachable)
        let found: [Outcome] =
            isLocal
            ? keys.map { .unchanged(registers.local($0)) }
            : zip(keys, await outcomes(ofReading: keys)).map { fallingBack(from: $1, of: $0) }
        return found.map { outcome in Answer { () throws(RequestFailure) in try Self.record(in: outcome) } }
    }

    /// Like `latest`, but fails as a whole.
    func read<Record: StoredRecord>(_ keys: [RegisterKey], as type: Record.Type) async throws(RequestFailure)
        -> [Record?]
    {
        var found: [Record?] = []
        for answer in await latest(keys, as: type) { found.append(try answer.get()?.record) }
        return found
    }
}
