import Algorithms
import Numbering
import Wire

/// The porting desk's work queue: single ports and port orders in one list, with what the reader has to do about each.
///
/// The console's lists and counts of ports come from here, and so does `/v1/port-queue`, so they agree. The queue reads the local
/// replica.
public final class PortQueue: Sendable {
    let records: Records
    let customers: Customers
    let portOrders: PortOrders
    let reversals: PortReversals
    var policy: PortingPolicy { records.tables.policy.porting }
    private let snapshots: PortSnapshots

    init(records: Records, customers: Customers, portOrders: PortOrders, reversals: PortReversals) {
        self.records = records
        self.customers = customers
        self.portOrders = portOrders
        self.reversals = reversals
        snapshots = PortSnapshots(records: records)
    }

    // MARK: - Reading

    /// Counts the caller's open ports, quickly enough for every page. Returns `nil` if the caller cannot list ports.
    package func counts(for caller: Caller) async -> PortQueueCounts? {
        guard records.denial(of: .listPorts, caller: caller, resource: .init(ocn: caller.ocn)) == nil else {
            return nil
        }
        return await snapshots.counts(PortSnapshot.Scope(ocn: caller.ocn, isEnded: false, for: caller))
    }

    /// Lists, searches and sorts ports and port orders, limited to what the caller may see.
    package func list(_ query: PortQueueQuery, withVerdicts: Bool = true, caller: Caller) async throws(RequestFailure)
        -> PortQueuePage
    {
        let ocn = query.ocn ?? caller.ocn
        try records.authorize(.listPorts, caller: caller, resource: .init(ocn: ocn))
        let scope = PortSnapshot.Scope(ocn: ocn, isEnded: false, for: caller)
        let open = await snapshots.recent(scope)
        var (entries, isComplete) = (open.snapshot.entries, open.snapshot.isComplete)
        if query.view == .closed || query.view == .all {
            var past: PortSnapshot.Scope = PortSnapshot.Scope(ocn: ocn, isEnded: true, for: caller)
            past.isFirstLook = query.isFirstLook
            let ended: PortSnapshot = await snapshots.recent(past).snapshot
            entries += ended.entries
            isComplete = isComplete && ended.isComplete
        }
        let search = await search(for: query, caller: caller)
        if let search { entries += await named(by: search, in: scope) }
        var (seen, names) = (Set<PortEntry.Subject>(), [CustomerID: String]())
        var matching: [PortEntry] = []
        // Reading the customers of thousands of ended ports would be most of a page's time.
        let needsNames: Bool = search != nil || query.sort == .customer
        for stored in entries where seen.insert(stored.subject).inserted && query.admits(stored, of: ocn) {
            // Remove what the caller may not see before searching, so that a search cannot reveal it either.
            let entry: PortEntry = needsNames ? visible(stored, to: caller, &names) : stored
            if search?.matches(entry) ?? true { matching.append(entry) }
        }
        let shown: [PortEntry] = page(of: matching, query, ocn).map { visible(matching[$0], to: caller, &names) }
        return PortQueuePage(
            entries: withVerdicts ? await checked(shown, for: caller) : shown,
            total: matching.count,
            counts: open.counts,
            isComplete: isComplete,
            asOf: open.snapshot.asOf
        )
    }

    func visible(_ stored: PortEntry, to caller: Caller, _ names: inout [CustomerID: String]) -> PortEntry {
        var entry: PortEntry = stored
        if !NumberPort.detailsAccess.admits(caller, with: Stake(of: caller, between: entry.gaining, and: entry.losing))
        {
            (entry.reference, entry.details, entry.lastRemarkBy) = (nil, .none, nil)
        }
        if let id = entry.customers.first(where: { caller.isCarrier($0.ocn) }) {
            entry.customerName = names[id] ?? customers.known(id, caller: caller)?.name
            names[id] = entry.customerName
        }
        return entry
    }

    /// Returns the caller's own customer for each of a port's numbers that has one, or had one until it was ported away.
    package func customers(of numbers: [TelephoneNumber], in port: PortRecord, caller: Caller) async
        -> [TelephoneNumber: CustomerRecord]
    {
        guard caller.carrier != nil else { return [:] }
        let isPast: Bool = port.state == .completed && caller.isCarrier(port.losing)
        let ids = await records.registers.reading { view in
            numbers.map { number in
                isPast && port.agreed.isSortedAndContains(number)
                    ? view.customer(of: number, at: port.losing, until: port.dueAt)
                    : (view.record(RegisterKeys.key(number)) as NumberRecord?)?.customer
            }
        }
        var known: [CustomerID: CustomerRecord] = [:]
        for case let id? in Set(ids) { known[id] = customers.known(id, caller: caller) }
        return Dictionary(zip(numbers, ids).compactMap { number, id in id.flatMap { known[$0] }.map { (number, $0) } })
        { $1 }
    }

    /// Returns the pending and most recent ports of one of the caller's customers, in either direction.
    package func ports(of customer: CustomerID, limit: Int, caller: Caller) async throws(RequestFailure) -> [PortEntry]
    {
        var query = PortQueueQuery(view: .all, limit: limit)
        (query.ocn, query.customer) = (customer.ocn, (customer, await numbers(of: customer)))
        return try await list(query, withVerdicts: false, caller: caller).entries
    }

    /// Reads the ports that a search names exactly, which finds them even if they are beyond a snapshot's limit.
    private func named(by search: PortSearch, in scope: PortSnapshot.Scope) async -> [PortEntry] {
        await records.registers.reading { [policy, now = records.now] view in
            scope.seen(
                search.subjects(in: view).compactMap {
                    PortSnapshot.entry(of: $0, for: scope.ocn, view, policy, at: now)
                },
                at: now
            )
        }
    }

    /// Returns the indices of the query's page, in its order. Ties are ordered by their position.
    private func page(of entries: [PortEntry], _ query: PortQueueQuery, _ ocn: OCN?) -> ArraySlice<Int> {
        typealias Key = (text: String, value: UInt64, position: PortQueuePosition)
        var companies: [OCN: String] = [:]
        let keys = entries.map { entry -> Key in
            var key: Key = ("", 0, PortQueuePosition(of: entry))
            switch query.sort {
            case .deadline: break
            case .number: key.value = entry.numbers.first?.value ?? 0
            case .customer: key.text = (entry.customerName ?? entry.details.name)?.lowercased() ?? "\u{10FFFF}"
            case .carrier:
                let other = entry.gaining == ocn ? entry.losing ?? entry.gaining : entry.gaining
                key.text = companies[other] ?? (records.tables.company(of: other) ?? other.description).lowercased()
                companies[other] = key.text
            case .status: key.value = UInt64(PortState.allCases.firstIndex(of: entry.state) ?? 0)
            case .due: key.value = entry.dueAt.millisecondsSinceEpoch
            case .updated: key.value = entry.changedAt.millisecondsSinceEpoch
            }
            return key
        }
        let skipped: Int = min(max(0, query.offset), keys.count)
        return keys.indices.min(count: skipped + min(max(0, query.limit), keys.count)) {
            query.isDescending ? keys[$1] < keys[$0] : keys[$0] < keys[$1]
        }.dropFirst(skipped)
    }

    // MARK: - Changing

    /// Makes the caller's next list and counts include the change that the caller has just made, even in a queue that
    /// is large enough to be cached.
    package func noteChange(by caller: Caller) { snapshots.forget(caller.ocn) }
}

extension PortQueueQuery {
    func admits(_ entry: PortEntry, of ocn: OCN?) -> Bool {
        guard view.includes(entry), list == nil || list == entry.list else { return false }
        if let (id, numbers) = customer, !entry.customers.contains(id),
            !entry.state.isOpen || numbers.isDisjoint(with: entry.numbers)
        {
            return false
        }
        if let after, PortQueuePosition(of: entry) <= after { return false }
        guard let side, let ocn else { return true }
        return ocn == (side == .gaining ? entry.gaining : entry.losing)
    }
}
