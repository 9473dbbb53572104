/// Adds a carrier's customer, or updates the fields that a draft specifies.
package struct PutCustomer: Sendable {
    package var context: CommandContext
    package var id: CustomerID
    package var draft: CustomerDraft
    /// Whether the command updates an existing customer instead of adding a new one.
    package var mustExist: Bool

    package init(context: CommandContext, id: CustomerID, draft: CustomerDraft, mustExist: Bool) {
        self.context = context
        self.id = id
        self.draft = draft
        self.mustExist = mustExist
    }

    /// Decides the outcome from the customer's current record and version (`nil` and 0 if it has no record).
    package func decide(current: CustomerRecord?, version: UInt64) -> Decision<CustomerRecord> {
        var digest = context.digest(of: .manageCustomers)
        draft.combine(into: &digest)
        return context.decideOnce(.manageCustomers, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.manageCustomers, on: .init(ocn: id.ocn, customer: id))
            guard mustExist == (current != nil), current?.isRemoved != true else {
                throw mustExist ? .notFound : .exists
            }
            let record = CustomerRecord(
                id: id,
                name: draft.name ?? current?.name.unlessSealed ?? "",
                reference: draft.reference ?? current?.reference,
                contact: draft.contact ?? current?.contact,
                provenance: context.provenance(of: .manageCustomers, after: current?.provenance),
                requests: current?.requests ?? RequestRing()
            )
            try refuse(CustomerDraft(record).problem.map { .field($0) } ?? context.mismatch(with: version))
            return .write(record)
        }
    }
}

/// Removes a customer from a carrier's list. The record is kept for the history.
package struct RemoveCustomer: Sendable {
    package var context: CommandContext
    package var id: CustomerID

    package init(context: CommandContext, id: CustomerID) {
        self.context = context
        self.id = id
    }

    /// Decides the outcome from the customer's current record and version (`nil` and 0 if it has no record).
    package func decide(current: CustomerRecord?, version: UInt64) -> Decision<CustomerRecord> {
        var digest = context.digest(of: .manageCustomers)
        digest.combine("remove")
        return context.decideOnce(.manageCustomers, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.manageCustomers, on: .init(ocn: id.ocn, customer: id))
            guard let current, !current.isRemoved else {
                throw .notFound
            }
            try refuse(context.mismatch(with: version))
            var record = current
            record.isRemoved = true
            return .write(record)
        }
    }
}
