import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Erases the personal data of former subscribers, finished ports, removed customers and closed accounts.
///
/// Each erasure is an ordinary write to the record. Every node then removes the data from its own history, index and files.
/// See `docs/guides/ERASURE.md`.
public final class Erasures: Sendable {
    let records: Records
    let customers: Customers
    package let holds: LegalHolds
    let noticeSources: NoticeSources
    /// Whether this node is searching its store for an email address. A node runs only one such search at a time.
    let isSearching = Atomic(false)

    init(records: Records, customers: Customers, holds: LegalHolds, noticeSources: NoticeSources) {
        self.records = records
        self.customers = customers
        self.holds = holds
        self.noticeSources = noticeSources
    }

    // MARK: - Numbers

    /// Erases a number's former subscribers and the details of its finished ports. The current subscriber's data is
    /// kept.
    ///
    /// A carrier can erase only the versions in which it held the number, and the ports in which it was the gaining or
    /// losing carrier.
    package func erase(_ number: TelephoneNumber, _ request: RegistryRequest) async throws(RequestFailure)
        -> ErasureReport
    {
        try await request.concealingHolds { () async throws(RequestFailure) -> ErasureReport in
            try await erase([number], before: nil, request)[0].get()
        }
    }

    /// Erases the past personal data of numbers. `cutoff` is the end of the retention period, or `nil` if a caller
    /// requested the erasure.
    func erase(_ numbers: [TelephoneNumber], before cutoff: Timestamp?, _ request: RegistryRequest) async -> [Answer<
        ErasureReport
    >] {
        let caller = request.caller
        if let denial = denial(of: caller, for: caller.carrier) {
            return numbers.map { _ in .failure(.rejected(denial)) }
        }
        return await eraseRecords(numbers.map { RegisterKeys.key($0) }, request, unlessHeld: nil) {
            (record: NumberRecord, current) in
            let plan = await plan(
                RegisterKeys.key(record.number),
                current,
                before: cutoff ?? .latest,
                for: caller.carrier
            )
            let carriers = plan.carriers(erasableBy: caller)
            guard !carriers.isEmpty else { throw Refusal.notHolder }
            if plan.tenures.isOnHold, request.respectsHolds { throw Refusal.locked(.holds) }
            return ErasureScope(rules: carriers.flatMap(plan.rules), plan: plan)
        }
    }

    func plan(_ key: RegisterKey, _ current: Version, before cutoff: Timestamp, for carrier: OCN? = nil) async
        -> NumberErasurePlan
    {
        var plan = NumberErasurePlan(cutoff: cutoff, earlier: ErasureCodec.rules(in: current.content))
        await records.forEachVersion(of: key, current, through: current.number) { (record: NumberRecord, version) in
            plan.read(record, version: version)
        }
        if records.isTimeCertain { plan.expireReservation(by: records.now) }
        let (revivable, record) = (RevivablePorts(records: records), NumberRecord(content: current.content))
        if let port = plan.tenures.reversiblePort, let record, await revivable.isReversible(port.id, of: record.number)
        {
            plan.isPortReversible = await !revivable.isBack(record, after: port.id)
        }
        plan.keepsLatestPort = record?.port.map { revivable.needsRouting($0, despite: carrier) } ?? false
        return plan
    }

    // MARK: - Port orders

    /// Erases the subscriber's details, the reference and the remarks of a finished port order. Both the gaining and
    /// the losing carrier can request this erasure.
    package func erase(portOrder id: Identifier, _ request: RegistryRequest) async throws(RequestFailure)
        -> ErasureReport
    {
        try await request.concealingHolds { () async throws(RequestFailure) -> ErasureReport in
            let caller = request.caller
            try refuse(denial(of: caller, for: caller.carrier))
            // Reading the port order records any deadline that has passed. If that write fails, the check below treats
            // the order as still open.
            if !records.isDryRun { _ = try? await PortRecord.latest(id, in: records) }
            let key = RegisterKeys.key(portOrder: id)
            var numbers: [TelephoneNumber] = []
            try await check(key, request) { (order: PortRecord, version) in
                numbers = order.allNumbers
                return try scope(of: order, version, caller)
            }
            if request.respectsHolds, let failure = await checkHolds(onEach: [numbers])[0] { throw failure }
            return try await erase(
                orders: [key],
                unlessHeld: request.respectsHolds ? holdCheck(on: [key: numbers]) : nil,
                request
            )[0].get()
        }
    }

    func erase(orders keys: [RegisterKey], unlessHeld check: HoldCheck?, _ request: RegistryRequest) async -> [Answer<
        ErasureReport
    >] {
        await eraseRecords(keys, request, unlessHeld: check) { (order: PortRecord, current) in
            guard await RevivablePorts(records: records).needsRouting(order, despite: request.caller.carrier) else {
                return try scope(of: order, current.number, request.caller)
            }
            let rule =
                "has routing that its gaining carrier can still resubmit, so only that carrier can erase it within \(records.tables.policy.porting.resubmissionDays) days"
            throw Refusal.notYet("order", rule)
        }
    }

    private func scope(of order: PortRecord, _ version: UInt64, _ caller: Caller) throws(RequestFailure)
        -> ErasureScope
    {
        guard [order.gaining, order.losing].contains(where: { denial(of: caller, for: $0) == nil }) else {
            throw .rejected(.notFound)
        }
        guard !order.state.isOpen else {
            throw .rejected(.notYet("order", "is still open: cancel it or wait until it is finished"))
        }
        return ErasureScope(rules: [ErasureRule(.portOrder, through: version)])
    }

    // MARK: - Customers

    /// Erases a removed customer's name, reference and contact, and the closed accounts of its users.
    package func erase(_ name: CustomerName, _ request: RegistryRequest, watcher: SearchWatcher? = nil)
        async throws(RequestFailure) -> ErasureReport
    {
        try await request.concealingHolds { () async throws(RequestFailure) -> ErasureReport in
            let caller = request.caller
            try refuse(denial(of: caller, for: caller.carrier))
            try refuse(records.refusal(ofFinding: name, at: caller.carrier))
            guard let id = try await find(name, caller: caller), denial(of: caller, for: id.ocn) == nil else {
                throw .rejected(.notFound)
            }
            let key = RegisterKeys.key(id)
            try await check(key, request, scope(ofCustomer:_:))
            // Erase the customer's own record last, so that a request that fails halfway can be repeated with the same
            // customer reference.
            let users = try await closedAccounts(of: [id])
            let holdCheck = try await checkHolds(naming: [id.code] + users.map(\.mail.text), request)
            let people = try await erase(accounts: users.map(\.mail), unlessHeld: holdCheck, caller, watcher: watcher)
            var report = try await eraseRecords(
                [key],
                RegistryRequest(id: request.id, caller: caller),
                unlessHeld: holdCheck
            ) {
                try scope(ofCustomer: $0, $1.number)
            }[0].get()
            report.subjects.formUnion(people.subjects)
            (report.accounts, report.otherRecords) = (people.accounts, people.otherRecords)
            report.lacksOtherRecords = people.lacksOtherRecords
            return report
        }
    }

    /// Erases many removed customers and their users' closed accounts, as the node's own work. It leaves out those that
    /// a rule keeps, such as a legal hold.
    func erase(customers ids: [CustomerID], _ request: RegistryRequest) async -> [RegisterKey: Answer<ErasureReport>] {
        guard !ids.isEmpty else { return [:] }
        do throws(RequestFailure) {
            let users = Dictionary(grouping: try await closedAccounts(of: Set(ids)), by: \.customer).mapValues {
                $0.map(\.mail)
            }
            let names = { (id: CustomerID) in [id.code] + users[id, default: []].map(\.text) }
            let held = request.respectsHolds ? try await HeldPeople(holds) : nil
            let free = ids.filter { held?.include(any: names($0)) != true }
            // The accounts come first, and stay if their customer's removal was taken back.
            let owners = try await records.read(
                free.filter { users[$0] != nil }.map { RegisterKeys.key($0) },
                as: CustomerRecord.self
            )
            let removed = owners.compactMap { $0?.isRemoved == true ? $0?.id : nil }
            let everybody = removed.flatMap(names)
            let people = await Answer.of {
                try await erase(
                    accounts: removed.flatMap { users[$0] ?? [] },
                    unlessHeld: held?.check { _ in everybody },
                    request.caller
                )
            }
            let ready = free.filter { users[$0] == nil } + (people.value == nil ? [] : removed)
            let keys = ready.map { RegisterKeys.key($0) }
            let namesByKey = Dictionary(zip(keys, ready.map(names))) { $1 }
            let holdCheck = held?.check { namesByKey[$0] ?? [] }
            let answers = await eraseRecords(keys, request, unlessHeld: holdCheck) {
                try scope(ofCustomer: $0, $1.number)
            }
            return Dictionary(removed.map { (RegisterKeys.key($0), people) } + zip(keys, answers)) { $1 }
        } catch {
            return Dictionary(ids.map { (RegisterKeys.key($0), .failure(error)) }) { $1 }
        }
    }

    private func scope(ofCustomer customer: CustomerRecord, _ version: UInt64) throws(RequestFailure) -> ErasureScope {
        guard customer.isRemoved else {
            throw .rejected(.notYet("customer", "must be removed before its data can be erased"))
        }
        return ErasureScope(rules: [ErasureRule(.customer, through: version)])
    }

    private func closedAccounts(of customers: Set<CustomerID>) async throws(RequestFailure) -> [AccountRecord] {
        func isUser(_ account: AccountRecord) -> Bool { account.customer.map(customers.contains) ?? false }
        let keys = customers.flatMap(records.tables.accounts.users).filter(isUser).map(\.mail).sorted().map {
            RegisterKeys.key($0)
        }
        // This node may not have heard yet that an account was disabled, enabled or moved.
        return try await records.read(keys, as: AccountRecord.self).compactMap(\.self).filter {
            isUser($0) && $0.isDisabled
        }
    }

    /// Finds a customer by ID or by the caller's reference. A removed customer comes before one that reuses its reference.
    private func find(_ name: CustomerName, caller: Caller) async throws(RequestFailure) -> CustomerID? {
        if case .reference(let reference) = name, caller.carrier != nil {
            let search = await removedCustomers(for: caller, limit: 1, budget: .max) { $0.reference == reference }
            guard case .complete(let removed) = search else { throw .unavailable(.overloaded) }
            if let found = removed.first { return found.id }
        }
        return await customers.find(name, caller: caller)
    }

    // MARK: - Rights

    func denial(of caller: Caller, for ocn: OCN?) -> Refusal? {
        records.denial(of: .eraseData, caller: caller, resource: .init(ocn: ocn))
    }

    /// Throws the reason that erasing a record would fail, so that the failure is detected before any related records
    /// are changed.
    func check<Record: StoredRecord>(
        _ key: RegisterKey,
        _ request: RegistryRequest,
        _ scope: (Record, UInt64) throws -> ErasureScope
    ) async throws(RequestFailure) {
        let found: Versioned<Record> = try await records.existing(key)
        _ = try await requesting { try scope(found.record, found.version) }
        guard request.expectedVersion ?? found.version == found.version else {
            throw .rejected(.versionMismatch(current: found.version))
        }
    }
}

extension Refusal {
    /// Returns the refusal for a record that can't be erased yet because it is still in use.
    static func notYet(_ name: String, _ rule: String) -> Refusal {
        .field(FieldError(field: name, value: "", rule: rule))
    }
}

extension RegistryRequest {
    /// In a shared cluster, the hold may be another company's.
    var respectsHolds: Bool { !overridesHold || caller.enforcedBoundary != nil || caller.role != .systemAdministrator }
}
