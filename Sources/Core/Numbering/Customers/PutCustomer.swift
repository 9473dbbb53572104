/// Adds a carrier's customer, or updates the fields that a draft specifies.
public struct PutCustomer: Sendable {
    public var context: CommandContext
    public var id: CustomerID
    public var draft: CustomerDraft
    /// Whether the command updates an existing customer instead of adding a new one.
    public var mustExist: Bool

    public init(context: CommandContext, id: CustomerID, draft: CustomerDraft, mustExist: Bool) {
        self.context = context
        self.id = id
        self.draft = draft
        self.mustExist = mustExist
    }

    /// Decides the outcome from the customer's current record and version (`nil` and 0 if it has no record).
    public func decide(current: CustomerRecord?, version: UInt64) -> Decision<CustomerRecord> {
        var digest = context.digest(of: .manageCustomers)
        draft.combine(into: &digest)
        if let answer = context.replay(of: .manageCustomers, digest: digest, in: current) {
            return answer
        }
        if let denial = context.denial(of: .manageCustomers, resource: .init(ocn: id.ocn, customer: id)) {
            return .refuse(denial)
        }
        guard mustExist == (current != nil), current?.isRemoved != true else {
            return .refuse(mustExist ? .notFound : .exists)
        }
        var record = CustomerRecord(
            id: id,
            name: draft.name ?? current?.name.unlessSealed ?? "",
            reference: draft.reference ?? current?.reference,
            contact: draft.contact ?? current?.contact,
            provenance: context.provenance(of: .manageCustomers, after: current?.provenance),
            requests: current?.requests ?? RequestRing()
        )
        if let refusal = CustomerDraft(record).problem.map({ .field($0) }) ?? context.mismatch(with: version) {
            return .refuse(refusal)
        }
        context.sign(
            &record,
            operation: .manageCustomers,
            digest: digest,
            version: version,
            previous: current?.provenance
        )
        return .write(record)
    }
}

/// Removes a customer from a carrier's list. The record is kept for the history.
public struct RemoveCustomer: Sendable {
    public var context: CommandContext
    public var id: CustomerID

    public init(context: CommandContext, id: CustomerID) {
        self.context = context
        self.id = id
    }

    /// Decides the outcome from the customer's current record and version (`nil` and 0 if it has no record).
    public func decide(current: CustomerRecord?, version: UInt64) -> Decision<CustomerRecord> {
        var digest = context.digest(of: .manageCustomers)
        digest.combine("remove")
        if let answer = context.replay(of: .manageCustomers, digest: digest, in: current) {
            return answer
        }
        if let denial = context.denial(of: .manageCustomers, resource: .init(ocn: id.ocn, customer: id)) {
            return .refuse(denial)
        }
        guard let current, !current.isRemoved else {
            return .refuse(.notFound)
        }
        if let refusal = context.mismatch(with: version) {
            return .refuse(refusal)
        }
        var record = current
        record.isRemoved = true
        context.sign(
            &record,
            operation: .manageCustomers,
            digest: digest,
            version: version,
            previous: current.provenance
        )
        return .write(record)
    }
}
