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
        role == .systemAdministrator ? named : carrier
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
    ) async throws(FieldError) -> NumberChanges {
        guard let name = changes.customer else { return changes }
        do throws(FieldError) {
            return changes.naming(try await id(of: name, at: ocn, for: request.caller))
        } catch {
            guard numbers.contains(where: { isRetry(request, on: $0) }) else { throw error }
            return changes.naming(nil)
        }
    }

    /// Whether a request has already changed a number. Its customer may have been merged or removed since, and the retry
    /// must still get the original response.
    func isRetry(_ request: RegistryRequest, on number: TelephoneNumber) -> Bool {
        let known = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record
        return known?.requests.entry(for: request.id, of: records.context(request).requester) != nil
    }

    /// Returns the ID of an existing customer. A reference takes precedence over a name.
    ///
    /// Names are easy to guess, so they count only for a `caller` that may list the customers of `ocn`.
    func id(of name: CustomerName, at ocn: OCN?, for caller: Caller? = nil) async throws(FieldError) -> CustomerID {
        do { return try await knownID(of: name, at: ocn, for: caller) } catch {
            guard case .reference = name, ocn != nil else { throw error }
        }
        // No record has a reference as its key, so a quorum can't be asked for a customer that another node has just added.
        _ = await records.wait(upTo: records.limits.gossipDelay) {
            (try? await knownID(of: name, at: ocn, for: caller)) != nil
        }
        return try await knownID(of: name, at: ocn, for: caller)
    }

    private func knownID(of name: CustomerName, at ocn: OCN?, for caller: Caller?) async throws(FieldError)
        -> CustomerID
    {
        switch name {
        case .id(let id):
            // If the customer has just been removed at another node, the removal is taken back.
            if let known = local(id), !known.record.isRemoved, !records.isBehind { return id }
            // The local replica may not have the customer yet, so read from a quorum.
            var entry = local(id)
            if case .done(let latest, _) = await records.latest(RegisterKeys.key(id), as: CustomerRecord.self) {
                entry = latest
            }
            if entry?.record.isRemoved == false { return id }
            throw problem(name, "is not the ID of an existing customer")
        case .reference(let reference):
            guard let ocn else { throw problem(name, CustomerID.rule) }
            // A reference that was just moved can still name its previous customer, who belongs to the same carrier. A
            // client that moves references between customers should use IDs.
            let found = await ids(by: reference, ocn)
            guard let id = found.first else {
                let matchesNames =
                    caller != nil
                    && records.denial(of: .manageCustomers, caller: caller, resource: .init(ocn: ocn)) == nil
                let named = matchesNames ? await ids(named: reference, ocn) : []
                if named.count == 1 { return try await knownID(of: .id(named[0]), at: ocn, for: caller) }
                guard named.isEmpty else {
                    throw problem(name, "is the name of several customers; use the customer's reference or ID")
                }
                let kinds = matchesNames ? "name, reference or ID" : "ID or reference"
                throw problem(
                    name,
                    "is not the \(kinds) of a customer of \(ocn); check the spelling, or add the customer first"
                )
            }
            guard found.count == 1 else { throw problem(name, "matches several customers; use a customer ID") }
            return try await knownID(of: .id(id), at: ocn, for: caller)
        }
    }

    /// Resolves many customer names to IDs, looking up each name only once.
    func ids(
        of names: some Sequence<(CustomerName?, OCN?)>,
        for caller: Caller
    ) async -> [CarriersCustomer: Result<CustomerID, FieldError>] {
        var ids: [CarriersCustomer: Result<CustomerID, FieldError>] = [:]
        var hasWaited = false
        for case (let name?, let ocn) in names {
            let customer = CarriersCustomer(name: name, ocn: ocn)
            guard ids[customer] == nil else { continue }
            do throws(FieldError) {
                ids[customer] = .success(
                    try await hasWaited ? knownID(of: name, at: ocn, for: caller) : id(of: name, at: ocn, for: caller)
                )
            } catch {
                (ids[customer], hasWaited) = (.failure(error), true)
            }
        }
        return ids
    }

    /// Returns the IDs of a carrier's customers that have this reference. Several customers match only if the reference
    /// was assigned to them concurrently.
    func ids(by reference: String, _ ocn: OCN) async -> [CustomerID] {
        let rows = await records.registers.scanIndex(
            prefix: RegistryIndex.customers(of: ocn, by: reference),
            after: nil,
            limit: 16
        )
        return rows.compactMap(RegistryIndex.customer).filter { id in
            local(id).map { !$0.record.isRemoved && $0.record.reference == reference } ?? false
        }
    }

    /// Returns the IDs of a carrier's customers that have this name, ignoring case.
    private func ids(named name: String, _ ocn: OCN) async -> [CustomerID] {
        let prefix = RegistryIndex.customers(of: ocn) + (name.uppercased() + "\n").utf8
        return await records.registers.scanIndex(prefix: prefix, after: nil, limit: 16).compactMap { row in
            // A customer can have two index rows while a change is pending.
            guard let id = RegistryIndex.customer(row), let record = local(id)?.record else { return nil }
            return !record.isRemoved && RegistryIndex.customerByName(record) == row ? id : nil
        }
    }

    private func problem(_ name: CustomerName, _ rule: String) -> FieldError {
        FieldError(field: NumberField.customer.name, value: name.text, rule: rule)
    }
}
