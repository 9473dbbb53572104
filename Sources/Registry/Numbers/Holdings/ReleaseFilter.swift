import Numbering

/// Selects the numbers that one request released. Each record remembers that request, so the release needs no job.
package struct ReleaseFilter: Hashable, Sendable {
    let id: RequestID
    /// Whose request it was, because each requester chooses its own IDs. An administrator's release counts too.
    var requesters: Set<Requester> = []
    /// Whether to select reserved and administrative numbers too, which were available at once.
    var findsFreed: Bool = false
    /// The carrier that had all of the numbers, if that is known. A merger may have moved them since.
    var formerCarrier: OCN?

    package init(_ id: RequestID) {
        self.id = id
    }

    /// Whether one of `requesters` released the number, and not some administrator who chose the same ID.
    func isByRequester(_ record: NumberRecord) -> Bool {
        Self.release(of: record).map { requesters.contains($0.requester) } ?? false
    }

    private static func release(of record: NumberRecord) -> RequestMark? {
        record.requests.entries.last { $0.operation == .releaseNumber }?.request
    }

    func admits(_ record: NumberRecord) -> Bool {
        guard record.state == .aging || findsFreed && record.isJustFreed,
            let release = Self.release(of: record)
        else { return false }
        let isAdministrators =
            record.provenance.role == .systemAdministrator && record.provenance.requestID == release.id
        return (isAdministrators || requesters.contains(release.requester))
            && (release.id == id || release.id.isPart(of: id))
    }
}
