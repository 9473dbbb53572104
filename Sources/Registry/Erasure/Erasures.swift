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
    let reversals: PortReversals
    let noticeSources: NoticeSources
    /// Whether this node is searching its store for an email address. A node runs only one such search at a time.
    let isSearching = Atomic(false)

    init(records: Records, customers: Customers, reversals: PortReversals, noticeSources: NoticeSources) {
        self.records = records
        self.customers = customers
        self.reversals = reversals
        self.noticeSources = noticeSources
    }

    // MARK: - Numbers

    /// Erases a number's former subscribers and the details of its finished ports. The current subscriber's data is
    /// kept.
    ///
    /// A carrier can erase only the versions in which it held the number, and the ports in which it was the gaining or
    /// losing carrier.
    public func erase(_ number: TelephoneNumber, _ request: RegistryRequest) async -> Answer<ErasureReport> {
        await erase(number, before: nil, request)
    }

    /// Erases a number's past personal data. `cutoff` is the end of the retention period, or `nil` if a caller
    /// requested the erasure.
    func erase(
        _ number: TelephoneNumber,
        before cutoff: Timestamp?,
        _ request: RegistryRequest
    ) async -> Answer<ErasureReport> {
        let caller = request.caller
        if let denial = denial(of: caller, for: caller.carrier) { return .rejected(denial) }
        let key = RegisterKeys.key(number)
        return await eraseRecord(key, request) { (_: NumberRecord, current) in
            let plan = await plan(key, current, before: cutoff ?? .latest)
            if let carrier = caller.carrier, !plan.involves(carrier) { return .failure(.notHolder) }
            // Only an explicit request from an administrator can override a legal hold.
            if plan.tenures.isOnHold, caller.role != .systemAdministrator || cutoff != nil {
                return .failure(.locked(.registryUpdate))
            }
            return .success(ErasureScope(rules: plan.rules(for: caller.carrier), plan: plan))
        }
    }

    func plan(_ key: RegisterKey, _ current: Version, before cutoff: Timestamp) async -> NumberErasurePlan {
        var plan = NumberErasurePlan(cutoff: cutoff, earlier: ErasureCodec.rules(in: current.content))
        await records.forEachVersion(of: key, current, through: current.number) { (record: NumberRecord, version) in
            plan.read(record, version: version)
        }
        if records.isTimeCertain { plan.expireReservation(by: records.now) }
        if let port = plan.tenures.reversiblePort, let number = RegisterKeys.number(key) {
            // Reversals are read locally. A lagging node can miss one that was requested just before the deadline, and
            // erase the subscriber data that the reversal would restore.
            plan.isPortReversible = await reversals.isReversible(port.id, of: number)
        }
        return plan
    }

    // MARK: - Port orders

    /// Erases the subscriber's details, the reference and the remarks of a finished port order. Both the gaining and
    /// the losing carrier can request this erasure.
    public func erase(portOrder id: Identifier, _ request: RegistryRequest) async -> Answer<ErasureReport> {
        await erase(portOrder: id, overridesHolds: request.caller.role == .systemAdministrator, request)
    }

    func erase(portOrder id: Identifier, overridesHolds: Bool, _ request: RegistryRequest) async -> Answer<
        ErasureReport
    > {
        let caller = request.caller
        if let denial = denial(of: caller, for: caller.carrier) { return .rejected(denial) }
        // Reading the port order records any deadline that has passed. If that write fails, the check below treats the
        // order as still open.
        if !records.isDryRun { _ = await PortOrderRecord.latest(id, in: records) }
        let key = RegisterKeys.key(portOrder: id)
        var numbers: [TelephoneNumber] = []
        func scope(_ order: PortOrderRecord, _ version: UInt64) -> Result<ErasureScope, Refusal> {
            guard [order.gaining, order.losing].contains(where: { denial(of: caller, for: $0) == nil }) else {
                return .failure(.notFound)
            }
            guard !order.state.isOpen else {
                return .failure(.notYet("order", "is still open: cancel it or wait until it is finished"))
            }
            numbers = order.numbers + order.removals.flatMap(\.numbers)
            return .success(ErasureScope(rules: [ErasureRule(.portOrder, through: version)]))
        }
        if let failure = await check(key, request, scope) { return failure }
        return await checkHolds(on: overridesHolds ? [] : numbers).flatMap { _ in
            await eraseRecord(key, request) { scope($0, $1.number) }
        }
    }

    // MARK: - Customers

    /// Erases a removed customer's name, reference and contact, and the closed accounts of its users.
    public func erase(_ name: CustomerName, _ request: RegistryRequest) async -> Answer<ErasureReport> {
        let caller = request.caller
        if let denial = denial(of: caller, for: caller.carrier) { return .rejected(denial) }
        guard let id = await find(name, caller: caller), denial(of: caller, for: id.ocn) == nil else {
            return .rejected(.notFound)
        }
        let key = RegisterKeys.key(id)
        func scope(_ customer: CustomerRecord, _ version: UInt64) -> Result<ErasureScope, Refusal> {
            guard customer.isRemoved else {
                return .failure(.notYet("customer", "must be removed before its data can be erased"))
            }
            return .success(ErasureScope(rules: [ErasureRule(.customer, through: version)]))
        }
        if let failure = await check(key, request, scope) { return failure }
        // Erase the customer's own record last, so that a request that fails halfway can be repeated with the same
        // customer reference.
        var users: [AccountRecord] = []
        for account in records.tables.accounts.map(\.record) where account.customer == id {
            // This node may not have heard yet that the account was disabled, enabled or moved.
            let answer = await records.latest(RegisterKeys.key(account.mail), as: AccountRecord.self)
            guard case .done(let latest, _) = answer else { return answer.withoutValue() ?? .unavailable(.noQuorum) }
            if let user = latest?.record, user.customer == id, user.isDisabled { users.append(user) }
        }
        return await erase(accounts: users.map(\.mail), caller).flatMap { people in
            let last = RegistryRequest(id: request.id, caller: caller)
            return await eraseRecord(key, last) { scope($0, $1.number) }.map { report in
                var report = report
                report.subjects.formUnion(people.subjects)
                report.accounts = people.accounts
                report.otherRecords = people.otherRecords
                return report
            }
        }
    }

    /// Finds a customer by ID or by the caller's reference. A removed customer comes before one that reuses its reference.
    private func find(_ name: CustomerName, caller: Caller) async -> CustomerID? {
        if case .reference(let reference) = name, caller.carrier != nil {
            let removed = await removedCustomers(for: caller, stopsAtFirst: true) { $0.reference == reference }
            if let found = removed.customers.first { return found.id }
        }
        return await customers.find(name, caller: caller)
    }

    // MARK: - Rights

    func denial(of caller: Caller, for ocn: OCN?) -> Refusal? {
        records.denial(of: .eraseData, caller: caller, resource: .init(ocn: ocn))
    }

    /// Returns the reason that erasing a record would fail, so that the failure is detected before any related records
    /// are changed.
    func check<Record: StoredRecord>(
        _ key: RegisterKey,
        _ request: RegistryRequest,
        _ scope: (Record, UInt64) -> Result<ErasureScope, Refusal>
    ) async -> Answer<ErasureReport>? {
        let answer = await records.latest(key, as: Record.self)
        guard case .done(let found, _) = answer else { return answer.withoutValue() }
        guard let found else { return .rejected(.notFound) }
        if case .failure(let refusal) = scope(found.record, found.version) { return .rejected(refusal) }
        guard request.expectedVersion ?? found.version == found.version else {
            return .rejected(.versionMismatch(current: found.version))
        }
        return nil
    }
}

extension Refusal {
    /// Returns the refusal for a record that can't be erased yet because it is still in use.
    static func notYet(_ name: String, _ rule: String) -> Refusal {
        .field(FieldError(field: name, value: "", rule: rule))
    }
}
