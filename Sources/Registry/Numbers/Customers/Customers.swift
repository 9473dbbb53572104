import Crypto
import Numbering
import Replication
import Wire

/// Manages carriers' customers, which are the companies that use the carriers' numbers.
///
/// There can be too many customers to keep in an in-memory table.
public final class Customers: Sendable {
    let records: Records
    let messenger: any Messenger

    init(records: Records, messenger: any Messenger = NoMessenger()) {
        self.records = records
        self.messenger = messenger
    }

    // MARK: - Changing

    /// Adds a customer to the carrier `ocn`, which defaults to the caller's carrier.
    package func add(
        _ draft: CustomerDraft,
        to ocn: OCN? = nil,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<CustomerRecord> {
        guard let ocn = ocn ?? request.caller.carrier else { throw .rejected(.field(.missingOCN)) }
        // Derive the customer ID from the request ID, so that a retry does not create a second customer.
        let hash = SHA256.hash(data: Array("customer \(ocn) \(request.id)".utf8))
        let id = CustomerID(ocn: ocn, bits: hash.prefix(8).reduce(0) { $0 << 8 | UInt64($1) })
        return try await put(id, draft, mustExist: false, request)
    }

    /// Updates a customer from a draft.
    package func change(
        _ id: CustomerID,
        _ draft: CustomerDraft,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<CustomerRecord> {
        try await put(id, draft, mustExist: true, request)
    }

    private func put(
        _ id: CustomerID,
        _ draft: CustomerDraft,
        mustExist: Bool,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<CustomerRecord> {
        try refuse(denial(of: request.caller, id))
        // This check is local, so two customers can get the same reference concurrently. Lookups by that reference are
        // then refused until the carrier changes one of them, and lookups by ID still work.
        if let reference = draft.reference ?? nil,
            let other = await ids(by: reference, id.ocn).first(where: { $0 != id })
        {
            let rule = "must be unique; customer \(other) already has this reference"
            throw .invalid("reference", value: reference, rule: rule)
        }
        let put = PutCustomer(context: records.context(request), id: id, draft: draft, mustExist: mustExist)
        let entry = try await records.run(RegisterKeys.key(id), put.decide)
        if !entry.isReplay { await announce(entry) }
        return entry.visible(to: request.caller)
    }

    // MARK: - Reading

    /// Returns a customer from a quorum read.
    package func show(_ id: CustomerID, caller: Caller) async throws(RequestFailure) -> Versioned<CustomerRecord> {
        try refuse(denial(of: caller.readingCustomers, id))
        let entry: Versioned<CustomerRecord> = try await records.existing(RegisterKeys.key(id)) { !$0.isRemoved }
        return entry.visible(to: caller)
    }

    /// Lists a carrier's customers in order of name. `ocn` defaults to the caller's carrier.
    ///
    /// If `text` is set, only the customers whose name or reference contains `text` are listed. The match is
    /// case-insensitive.
    package func list(
        of ocn: OCN? = nil,
        containing text: String? = nil,
        after last: CustomerID? = nil,
        limit: Int,
        caller: Caller
    ) async throws(RequestFailure) -> Page<Versioned<CustomerRecord>, CustomerID> {
        guard let ocn = ocn ?? caller.carrier else {
            throw .rejected(records.denial(of: .manageCustomers, caller: caller, resource: .common) ?? .notFound)
        }
        try records.authorize(.manageCustomers, caller: caller.readingCustomers, resource: .init(ocn: ocn))
        try refuse(records.refusalOfPrivateData(of: ocn))
        let limit = max(1, min(limit, records.limits.pageSize))
        var page = Page<Versioned<CustomerRecord>, CustomerID>(items: [], next: nil, asOf: records.now)
        let after = last.flatMap(local).map { RegistryIndex.customerByName($0.record) }
        var reached: CustomerID?
        do {
            for try await (rows, end) in names(of: ocn, containing: text, after: after).within(
                rows: records.limits.examinedRows
            ) {
                for row in rows {
                    // The customer may have changed since its row was read.
                    guard let id = RegistryIndex.customer(row), let entry = local(id), !entry.record.isRemoved,
                        RegistryIndex.customerByName(entry.record) == row
                    else { continue }
                    guard page.items.count < limit else {
                        page.next = page.items.last?.record.id
                        return page
                    }
                    page.items.append(entry)
                }
                reached = end
            }
        } catch {
            page.next = reached
        }
        return page
    }

    /// Returns a customer's name and reference from the local replica, or `nil` unless the caller is the customer's
    /// carrier and this node can read them.
    package func known(_ id: CustomerID, caller: Caller) -> CustomerRecord? {
        guard denial(of: caller.readingCustomers, id) == nil, let record = local(id)?.record else { return nil }
        return record.name.isSealed ? nil : record
    }

    /// Resolves a customer name. A carrier can use a customer ID or its own reference for the customer, while a
    /// customer can use only an ID. If `isPatient`, an unknown reference gets a moment to arrive from another node.
    package func find(_ name: CustomerName, caller: Caller, isPatient: Bool = true) async -> CustomerID? {
        switch name {
        case .id(let id): return id
        case .reference(let reference):
            guard let ocn = caller.carrier else { return nil }
            let found = await matches(of: reference, at: ocn, isPatient: isPatient)
            return found.count == 1 ? found[0] : nil
        }
    }

    /// Returns the history of a customer.
    package func history(
        of id: CustomerID,
        _ window: HistoryWindow = .first,
        caller: Caller
    ) async throws(RequestFailure) -> RecordHistory {
        try refuse(denial(of: caller.readingCustomers, id))
        return try await records.history(
            at: RegisterKeys.key(id),
            window,
            caller.readingCustomers,
            as: .manageCustomers
        ) {
            (_: CustomerRecord?) in
            .init(ocn: id.ocn, customer: id)
        }
    }

    func local(_ id: CustomerID) -> Versioned<CustomerRecord>? {
        records.local(RegisterKeys.key(id), as: CustomerRecord.self)
    }

    func denial(of caller: Caller, _ id: CustomerID) -> Refusal? {
        records.denial(of: .manageCustomers, caller: caller, resource: .init(ocn: id.ocn, customer: id))
            ?? records.refusalOfPrivateData(of: id.ocn)
    }
}
