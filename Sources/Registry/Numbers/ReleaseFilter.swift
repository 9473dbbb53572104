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

    func admits(_ record: NumberRecord) -> Bool {
        guard record.state == .aging || findsFreed && record.isJustFreed,
            let release = record.requests.entries.last(where: { $0.operation == .releaseNumber })?.request
        else { return false }
        let isAdministrators =
            record.provenance.role == .systemAdministrator && record.provenance.requestID == release.id
        return (isAdministrators || requesters.contains(release.requester))
            && (release.id == id || release.id.isPart(of: id))
    }
}

extension Order {
    /// The order that reclaims what a request released.
    package init(undoing release: RequestID) {
        var query = HoldingsQuery(limit: 1)
        query.release = ReleaseFilter(release)
        self.init(operation: .reclaim, selection: .holdings(query))
    }
}
