import Numbering
import Wire

/// What a merger has to move, and its conflicts.
struct MergerSurvey {
    var counts = MergerCounts()
    /// The old carrier's customers that the receiving carrier gets a record of.
    var customers: [CustomerID] = []
    /// The customers that have moved, although the old carrier has given them a number that stays.
    var orphans: Set<CustomerID> = []
    /// The numbers that lose their last route, which happens if neither carrier has an LRN for them.
    var stranded: [TelephoneNumber] = []
    /// How many more records may be read only to find conflicts.
    fileprivate var budget: Int = .max
    /// Whether the budget ended the walk through the numbers, so that `counts` has too few of them.
    fileprivate(set) var lacksNumbers = false
    private var found: [MergerConflict.Kind: MergerConflict] = [:]

    /// The conflicts, with the blocking ones first.
    var conflicts: [MergerConflict] { MergerConflict.Kind.allCases.compactMap { found[$0] } }

    /// Whether anything is left to move or to cancel.
    var hasWork: Bool { !counts.isZero || !customers.isEmpty || !orphans.isEmpty || found[.portBetweenCarriers] != nil }

    /// Returns whether the budget allows more reading, and notes if it doesn't.
    fileprivate mutating func spend(_ count: Int, checking carrier: OCN) -> Bool {
        defer { budget -= count }
        if budget <= 0, found[.partlyChecked] == nil { note(.partlyChecked, "\(carrier)") }
        return budget > 0
    }

    mutating func note(_ kind: MergerConflict.Kind?, _ example: @autoclosure () -> String) {
        if let kind { found[kind, default: MergerConflict(kind: kind)].add(example()) }
    }
}

extension MergerInventory {
    /// Counts what is left to move. `heartbeat` is called regularly, because a large carrier takes a while.
    ///
    /// If `isQuick`, a whole carrier is only sampled for conflicts. Only a part of a carrier can split customers,
    /// and only numbers without a default LRN can lose routes, so that hides nothing that could refuse the merger.
    func survey(isQuick: Bool = false, heartbeat: () async throws -> Void = {}) async throws -> MergerSurvey {
        var survey = MergerSurvey()
        // Each carrier's numbers and the customers get this budget in turn.
        let isSampled: Bool = isQuick && scope.isWhole ? try await codes().allSatisfy(hasDefaultLRN) : false
        let budget = isSampled ? 2 * records.limits.examinedRows : .max
        survey.budget = budget
        let moving = try await surveyOrders(&survey)
        try await forPortIns { page in
            survey.counts[.ports] += page.count { $0.ocn != scope.target }
            survey.stranded += stranded(amongPortIns: page)
            for record in page where record.ocn == scope.target {
                survey.note(.portBetweenCarriers, "\(record.number)")
            }
        }

        survey.counts[.ports] += try await reversals().count

        let owners = try await surveyNumbers(&survey, movedOrders: moving, heartbeat: heartbeat)

        survey.budget = budget
        for code in try await codes() {
            let moves = moves(in: code)
            guard !moves.isEmpty else { continue }
            survey.counts[.blocks] += moves.count { $0.seen?.holder != scope.target }
            // The receiving carrier's own numbers in these blocks begin to inherit from them.
            guard survey.spend(0, checking: scope.source) else { continue }
            try await forNumbers(of: scope.target, in: code) { page in
                survey.budget -= page.count
                for (record, merge) in commands(for: page, movedOrders: []) {
                    survey.note(merge.conflict(of: record), "\(record.number)")
                }
            }
            try await heartbeat()
        }
        for prefix in scope.blocks {
            let holder = (block(prefix) ?? block(prefix.wholeCode))?.holder
            if holder != scope.source, holder != scope.target { survey.note(.blockNotHeld, "\(prefix)") }
        }

        for name in await records.customFields.clashes(in: scope) { survey.note(.fieldType, name) }
        survey.budget = budget
        try await surveyCustomers(&survey, owners: owners, heartbeat: heartbeat)
        return survey
    }

    private func hasDefaultLRN(_ code: BlockPrefix) -> Bool {
        let routes: Routes = Routes(records: records, portOrderBook: PortOrderBook(records: records))
        return [scope.source, scope.target].contains { carrier in
            routes.lackingDefault([code.numbers.lowerBound], at: records.tables.ocn(carrier)?.record).isEmpty
        }
    }

    /// Returns the customers that have a number in the merger's scope.
    private func surveyNumbers(
        _ survey: inout MergerSurvey,
        movedOrders: Set<Identifier>,
        heartbeat: () async throws -> Void
    ) async throws -> Set<CustomerID> {
        struct BudgetSpent: Error {}
        var (owners, last) = (Set<CustomerID>(), "")
        func notePortOut(_ record: NumberRecord) {
            if record.port?.gaining == scope.target {
                survey.note(.portBetweenCarriers, "\(record.number)")
            } else {
                survey.counts[.ports] += 1
            }
        }
        do {
            try await forSourceNumbers { page in
                guard survey.spend(page.count, checking: scope.source) else { throw BudgetSpent() }
                survey.counts[.numbers] += page.count
                for (record, merge) in commands(for: page, movedOrders: movedOrders) {
                    if let customer = record.customer { owners.insert(customer) }
                    survey.note(merge.conflict(of: record), "\(record.number)")
                    if merge.strands(record) { survey.stranded.append(record.number) }
                    if record.hasOpenSinglePort { notePortOut(record) }
                    last = max(last, record.number.digits)
                }
                try await heartbeat()
            }
        } catch is BudgetSpent {
            survey.lacksNumbers = true
            try await forPorts(under: RegistryIndex.ports(.losing, isEnded: false, of: scope.source)) { page in
                for record in page
                where record.ocn == scope.source && record.hasOpenSinglePort && record.number.digits > last {
                    notePortOut(record)
                }
            }
        }
        return owners
    }

    /// Returns the numbers whose pending port to the old carrier would have had a route.
    private func stranded(amongPortIns page: [NumberRecord]) -> [TelephoneNumber] {
        let routes = Routes(records: records, portOrderBook: PortOrderBook(records: records))
        let ported = page.filter { $0.ocn != scope.target }.compactMap {
            routes.ported($0, in: $0.boundOrder.flatMap(routes.portOrderBook.localPortOrder))
        }
        return commands(for: ported, movedOrders: []).filter { $1.strands($0) }.map(\.record.number)
    }

    /// Returns the orders that move.
    private func surveyOrders(_ survey: inout MergerSurvey) async throws -> Set<Identifier> {
        let step = step
        var moving: Set<Identifier> = []
        for order in try await sourceOrders() {
            switch step.fate(of: order) {
            case .stays: continue
            case .moves:
                moving.insert(order.id)
                guard order.gaining == scope.source else { break }
                survey.stranded += stranded(
                    amongPortIns: order.numbers.compactMap { records.local(RegisterKeys.key($0))?.record }
                )
            case .shrinks:
                survey.note(.portBetweenCarriers, order.id.uuid)
                continue
            case .splits: survey.note(.splitPortOrder, order.id.uuid)
            }
            survey.counts[.portOrders] += 1
        }
        return moving
    }

    /// `owners` are the customers that have a number in the merger's scope.
    private func surveyCustomers(
        _ survey: inout MergerSurvey,
        owners: Set<CustomerID>,
        heartbeat: () async throws -> Void
    ) async throws {
        let directory = Customers(records: records)
        for record in try await customers() {
            let id = record.id
            let successor = scope.successor(of: id)
            // A customer that both carriers have may be one whose last number this merger has just moved.
            let isShared = customer(successor).map { !$0.isRemoved } ?? false
            if record.isRemoved {
                // The merger was interrupted between removing this record and erasing it, or didn't know of a user.
                let isUnerased = record.provenance.operation == .mergeCarriers && !record.isErased
                if isShared, try await isStillNeeded(id) {
                    survey.orphans.insert(id)
                } else if isUnerased
                    || isShared
                        && (hasUnlinkedUser(id) || users(of: id).contains { !$0.isDisabled })
                {
                    survey.customers.append(id)
                }
                continue
            }
            // The node that copied the customer didn't know of one of its users. Later ones get no access at the buyer.
            if let completedAt, isShared, hasUnlinkedUser(id),
                !users(of: id).contains(where: {
                    $0.provenance.time > completedAt && !$0.customers.contains(scope.successor(of: id))
                })
            {
                survey.customers.append(id)
                continue
            }
            // After a partial merger, a customer that the old carrier still has is its own.
            guard scope.isWhole || completedAt == nil else { continue }
            guard owners.contains(id) || (scope.isWhole || isShared) && predates(record) else { continue }
            try await heartbeat()
            if !scope.isWhole || completedAt != nil, try await isStillNeeded(id) {
                guard owners.contains(id) else { continue }
                survey.note(.splitCustomer, "\(id)")
            } else {
                survey.counts[.users] += users(of: id).count
            }
            survey.customers.append(id)
            survey.counts[.customers] += 1
            if let reference = record.reference, survey.spend(1, checking: scope.source),
                await directory.ids(by: reference, scope.target).contains(where: { $0 != successor })
            {
                survey.note(.duplicateReference, "\(id)")
            }
        }
    }
}
