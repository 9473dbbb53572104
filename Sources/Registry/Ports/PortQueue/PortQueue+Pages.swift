import Numbering

/// Where the next page of the queue starts.
package enum PortQueueCursor: Sendable, CustomStringConvertible {
    case after(PortQueuePosition)
    /// A queue that is too long to sort is read in the order of its index, one list after the other.
    case row(list: Int, [UInt8])

    /// Parses the format that `description` produces.
    package init?(_ text: String) {
        let parts: [Substring] = text.split(separator: "-", omittingEmptySubsequences: false)
        if let position = PortQueuePosition(text) {
            self = .after(position)
        } else if text.utf8.count <= 160, parts.count == 2, let list = UInt8(parts[0]),
            let row = Hexadecimal.decode(String(parts[1]))
        {
            self = .row(list: Int(list), row)
        } else {
            return nil
        }
    }

    package var description: String {
        switch self {
        case .after(let position): position.description
        case .row(let list, let row): "\(list)-\(Hexadecimal.encode(row))"
        }
    }
}

/// Lists every port for a program. A page ends early rather than leave out a verdict.
extension PortQueue {
    package typealias Page = (entries: [PortEntry], next: PortQueueCursor?, isComplete: Bool, asOf: Timestamp)

    package func page(_ asked: PortQueueQuery, from cursor: PortQueueCursor?, caller: Caller)
        async throws(RequestFailure) -> Page
    {
        if case .row(let list, let row) = cursor { return try await unsorted(asked, list, row, caller) }
        var query: PortQueueQuery = asked
        if case .after(let position) = cursor { query.after = position }
        let page: PortQueuePage = try await list(query, withVerdicts: false, caller: caller)
        guard page.isComplete || cursor != nil else { return try await unsorted(query, 0, [], caller) }
        var compared: Int = 0
        let fitting = page.entries.prefix { entry in
            compared += entry.comparedCount
            return compared <= PortRecord.maximumCount
        }
        let last: PortEntry? = fitting.count < page.total ? fitting.last : nil
        return (
            await checked(Array(fitting), for: caller), last.map { .after(PortQueuePosition(of: $0)) }, page.isComplete,
            page.asOf
        )
    }

    private func unsorted(_ query: PortQueueQuery, _ first: Int, _ start: [UInt8], _ caller: Caller)
        async throws(RequestFailure) -> Page
    {
        let (ocn, now, budget) = (query.ocn ?? caller.ocn, records.now, records.limits.examinedRows)
        try records.authorize(.listPorts, caller: caller, resource: .init(ocn: ocn))
        let scope = PortSnapshot.Scope(ocn: ocn, isEnded: false, for: caller)
        let ended = PortSnapshot.Scope(ocn: ocn, isEnded: true, for: caller)
        let lists =
            scope.lists(policy, at: now)
            + (query.view == .closed || query.view == .all ? ended.lists(policy, at: now) : [])
        let (entries, next) = await records.registers.reading { [policy] view -> ([PortEntry], PortQueueCursor?) in
            var (entries, cost, compared): ([PortEntry], Int, Int) = ([], 0, 0)
            for (index, list) in lists.enumerated().dropFirst(first) {
                let unread = list.forEach(from: index == first ? start : [], hiding: scope.hidden, in: view) {
                    subject in
                    guard entries.count < query.limit, cost < budget else { return false }
                    let stored: PortEntry? = PortSnapshot.entry(of: subject, for: ocn, view, policy, at: now)
                    cost += stored?.cost ?? 1
                    guard let entry = stored.flatMap({ scope.seen([$0], at: now).first }),
                        list.isMain(for: entry, in: scope),
                        query.admits(entry, of: ocn)
                    else { return true }
                    compared += entry.comparedCount
                    guard compared <= PortRecord.maximumCount else { return false }
                    entries.append(entry)
                    return true
                }
                if let unread { return (entries, .row(list: index, unread)) }
            }
            return (entries, nil)
        }
        var names: [CustomerID: String] = [:]
        return (await checked(entries.map { visible($0, to: caller, &names) }, for: caller), next, true, now)
    }
}

extension PortEntry {
    fileprivate var comparedCount: Int { task == .respond ? count : 0 }
}
