/// Updates the fields of a number that has a holder.
package struct UpdateNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    package var changes: NumberChanges
    /// The number's new GUSI, used if the changes remove the number from its customer.
    package var gusi: Identifier

    package init(context: CommandContext, number: TelephoneNumber, changes: NumberChanges, gusi: Identifier) {
        self.context = context
        self.number = number
        self.changes = changes
        self.gusi = gusi
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        var digest = context.digest(of: .updateNumber, on: number)
        changes.combine(into: &digest)
        let decision = context.decide(.updateNumber, digest: digest, current: current, version: version) {
            (current, _) throws(Refusal) in
            if let field = changes.firstFieldClosed(to: context.caller.role) {
                throw .invalid(field, "", "cannot be changed by the number's subscriber")
            }
            if let refusal = changes.refusalOfCertificate(by: current) ?? changes.refusalOfCustomer(of: current.ocn) {
                throw refusal
            }
            if let refusal = changes.refusalForSwitches(replacing: current) { throw refusal }
            var record = current
            try record.changeOwner(to: changes.customer(replacing: current.customer), gusi: gusi, at: context.now)
            // Without a customer, the address would stay for the next one, whom nobody has asked about.
            if changes.keepsReachability, changes.customer != nil { record.reachability = current.reachability }
            if record.isSealed(.tags), let edit = changes.edits.first(where: \.isTagEdit) {
                let rule =
                    "can't be used, because this node lacks the key to the number's tags; use one of its company's nodes, or replace all tags there"
                throw .invalid(edit.name, "", rule)
            }
            changes.apply(to: &record)
            if let refusal = record.refusalOfTags ?? record.refusalOfCustomValues(after: current) { throw refusal }
            return record
        }
        guard changes.correctsCustomer, case .write(var record) = decision, record.gusi == gusi else { return decision }
        record.provenance.source = Self.correctionMark
        return .write(record)
    }

    /// What the number's history says about a change of customer that is no disconnection.
    package static let correctionMark: String = "a correction of the customer"
}
