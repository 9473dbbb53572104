import Algorithms
import Numbering
import Wire

/// A customer name qualified by its carrier.
struct CarriersCustomer: Hashable {
    var name: CustomerName
    var ocn: OCN?
}

extension Caller {
    /// Returns the carrier whose customers are searched to resolve a customer reference. `named` is the carrier that
    /// the request specifies, if any.
    ///
    /// Only a system administrator can choose the carrier. If other callers could choose the carrier, error messages
    /// would reveal one carrier's customers to another carrier.
    func customerDirectory(for named: OCN?) -> OCN? {
        administers(named) ? named : carrier
    }
}

/// Resolves customer names. Callers identify a customer by its ID, by the carrier's own reference or by its name,
/// while records store only IDs.
extension Customers {
    /// Replaces the customer reference in `changes` with the customer's ID. `ocn` is the customer's carrier, if known.
    func naming(
        _ changes: NumberChanges,
        at ocn: OCN?,
        for numbers: [TelephoneNumber],
        _ request: RegistryRequest
    ) async throws(Refusal) -> NumberChanges {
        guard let name = changes.customer else { return changes }
        if let refusal = records.refusal(ofFinding: name, at: ocn) { throw refusal }
        do throws(FieldError) {
            return changes.naming(try await id(of: name, at: ocn, for: request.caller))
        } catch {
            // The customer may have been merged or removed since the first attempt, whose response a retry must get.
            guard numbers.contains(where: { records.isRetry(request, on: $0) }) else { throw .field(error) }
            return changes.naming(nil)
        }
    }

    /// Returns the ID of an existing customer. A reference takes precedence over a name.
    ///
    /// Names are easy to guess, so they count only for a `caller` that may list the customers of `ocn`.
    func id(of name: CustomerName, at ocn: OCN?, for caller: Caller? = nil) async throws(FieldError) -> CustomerID {
        try await confirmed([candidate(for: name, at: ocn, for: caller, isPatient: true)])[0].get()
    }

    /// Returns each ID if its customer exists.
    func confirmed(_ ids: [CustomerID]) async -> [Result<CustomerID, FieldError>] {
        // If a customer has just been removed at another node, the removal is taken back.
        var existing = Set(ids.filter { local($0)?.record.isRemoved == false })
        // The local replica may not have a customer yet, so read from a quorum.
        let doubtful = ids.filter { !existing.contains($0) }.uniqued(on: \.self)
        let answers = await records.latest(doubtful.map { RegisterKeys.key($0) }, as: CustomerRecord.self)
        for case (let id, .success(let latest)) in zip(doubtful, answers) {
            if latest?.record.isRemoved == false { existing.insert(id) } else { existing.remove(id) }
        }
        return ids.map {
            existing.contains($0) ? .success($0) : .failure(problem(.id($0), "is not the ID of an existing customer"))
        }
    }

    /// Returns the ID that a name stands for in the local replica.
    private func candidate(for name: CustomerName, at ocn: OCN?, for caller: Caller?, isPatient: Bool)
        async throws(FieldError) -> CustomerID
    {
        switch name {
        case .id(let id): return id
        case .reference(let reference):
            guard let ocn else { throw problem(name, CustomerID.rule) }
            // A reference that was just moved can still name its previous customer, who belongs to the same carrier. A
            // client that moves references between customers should use IDs.
            let found = await matches(of: reference, at: ocn, for: caller, isPatient: isPatient)
            if found.count == 1 { return found[0] }
            if let first = found.first {
                let kind = local(first)?.record.reference == reference ? "reference" : "name"
                throw problem(name, "is the \(kind) of several customers; use a unique reference or the customer's ID")
            }
            guard knowsNames(caller, at: ocn) else {
                throw problem(name, "is not the ID or reference of a customer of \(ocn); check the spelling")
            }
            throw problem(
                name,
                "is not the name, reference or ID of a customer of \(ocn); check the spelling, or add the customer first",
                remedy: .addCustomers
            )
        }
    }

    /// Returns the customers that have a text as their reference, or else as their name.
    ///
    /// No record has a reference as its key, so a quorum can't be asked for a customer that another node has just added.
    /// If `isPatient`, it gets a moment to arrive.
    func matches(of text: String, at ocn: OCN, for caller: Caller? = nil, isPatient: Bool) async -> [CustomerID] {
        var found: [CustomerID] = []
        _ = await records.wait(upTo: isPatient ? records.limits.gossipDelay : .zero) {
            found = await ids(by: text, ocn)
            if found.isEmpty, knowsNames(caller, at: ocn) { found = await ids(named: text, ocn) }
            return !found.isEmpty
        }
        return found
    }

    private func knowsNames(_ caller: Caller?, at ocn: OCN) -> Bool {
        caller != nil
            && records.denial(of: .manageCustomers, caller: caller?.readingCustomers, resource: .init(ocn: ocn)) == nil
    }

    /// Resolves many customer names to IDs, looking up each name only once.
    func ids(
        of names: some Sequence<(CustomerName?, OCN?)>,
        for caller: Caller
    ) async -> [CarriersCustomer: Result<CustomerID, FieldError>] {
        var ids: [CarriersCustomer: Result<CustomerID, FieldError>] = [:]
        var candidates: [(customer: CarriersCustomer, id: CustomerID)] = []
        var hasWaited = false
        for case (let name?, let ocn) in names {
            let customer = CarriersCustomer(name: name, ocn: ocn)
            guard ids[customer] == nil else { continue }
            do throws(FieldError) {
                let id = try await candidate(for: name, at: ocn, for: caller, isPatient: !hasWaited)
                candidates.append((customer, id))
                ids[customer] = .success(id)
            } catch {
                (ids[customer], hasWaited) = (.failure(error), true)
            }
        }
        for (candidate, result) in zip(candidates, await confirmed(candidates.map(\.id))) {
            ids[candidate.customer] = result
        }
        return ids
    }

    /// Returns the IDs of a carrier's customers that have this reference. Several customers match only if the reference
    /// was assigned to them concurrently.
    func ids(by reference: String, _ ocn: OCN) async -> [CustomerID] {
        let rows = await records.registers.scan(index: RegistryIndex.customers(of: ocn, by: reference)).first(16)
        return rows.compactMap(RegistryIndex.customer).filter { id in
            local(id).map { !$0.record.isRemoved && $0.record.reference == reference } ?? false
        }
    }

    /// Returns the IDs of a carrier's customers that have this name, ignoring case.
    func ids(named name: String, _ ocn: OCN) async -> [CustomerID] {
        let prefix = RegistryIndex.customers(of: ocn) + (name.uppercased() + "\n").utf8
        return await records.registers.scan(index: prefix).first(16).compactMap { row in
            // The customer may have changed since its row was read.
            guard let id = RegistryIndex.customer(row), let record = local(id)?.record else { return nil }
            return !record.isRemoved && RegistryIndex.customerByName(record) == row ? id : nil
        }
    }

    private func problem(_ name: CustomerName, _ rule: String, remedy: RowRemedy? = nil) -> FieldError {
        FieldError(field: NumberField.customer.name, value: name.text, rule: rule, remedy: remedy)
    }
}
