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
            let plan = await plan(key, current, before: cutoff ?? .latest, for: caller.carrier)
            if let carrier = caller.carrier, !plan.involves(carrier) { return .failure(.notHolder) }
            if plan.tenures.isOnHold, request.respectsHolds { return .failure(.locked(.holds)) }
            return .success(ErasureScope(rules: plan.rules(for: caller.carrier), plan: plan))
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
        plan.erasesCarrierNotes = records.upgradeNeeded(for: .fifth) == nil
        return plan
    }

    // MARK: - Port orders

    /// Erases the subscriber's details, the reference and the remarks of a finished port order. Both the gaining and
    /// the losing carrier can request this erasure.
    public func erase(portOrder id: Identifier, _ request: RegistryRequest) async -> Answer<ErasureReport> {
        await .of {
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
            try await check(key, request, scope)
            if request.respectsHolds { try await checkHolds(on: numbers) }
            return await eraseRecord(key, request) { (order: PortOrderRecord, current) in
                guard await RevivablePorts(records: records).needsRouting(order, despite: caller.carrier) else {
                    return scope(order, current.number)
                }
                let rule =
                    "has routing that its gaining carrier can still resubmit, so only that carrier can erase it within \(records.tables.policy.porting.resubmissionDays) days"
                return .failure(.notYet("order", rule))
            }
        }
    }

    // MARK: - Customers

    /// Erases a removed customer's name, reference and contact, and the closed accounts of its users.
    public func erase(_ name: CustomerName, _ request: RegistryRequest) async -> Answer<ErasureReport> {
        await .of {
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
            try await check(key, request, scope)
            // Erase the customer's own record last, so that a request that fails halfway can be repeated with the same
            // customer reference.
            var users: [AccountRecord] = []
            for account in records.tables.accounts.map(\.record) where account.customer == id {
                // This node may not have heard yet that the account was disabled, enabled or moved.
                if let user = try await records.read(RegisterKeys.key(account.mail), as: AccountRecord.self),
                    user.customer == id, user.isDisabled
                {
                    users.append(user)
                }
            }
            try await checkHolds(naming: [id.code] + users.map(\.mail.text), request)
            let people = try await erase(accounts: users.map(\.mail), caller).value()
            var report = try await eraseRecord(key, RegistryRequest(id: request.id, caller: caller)) {
                scope($0, $1.number)
            }.value()
            report.subjects.formUnion(people.subjects)
            (report.accounts, report.otherRecords) = (people.accounts, people.otherRecords)
            return .done(report, isReplay: false)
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

    /// Throws the reason that erasing a record would fail, so that the failure is detected before any related records
    /// are changed.
    func check<Record: StoredRecord>(
        _ key: RegisterKey,
        _ request: RegistryRequest,
        _ scope: (Record, UInt64) -> Result<ErasureScope, Refusal>
    ) async throws(RequestFailure) {
        let found: Versioned<Record> = try await records.existing(key).value()
        if case .failure(let refusal) = scope(found.record, found.version) { throw .rejected(refusal) }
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
    var respectsHolds: Bool { !overridesHold || caller.role != .systemAdministrator }
}
