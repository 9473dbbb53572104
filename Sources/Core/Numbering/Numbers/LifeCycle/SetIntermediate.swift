/// Records that a number was delegated to another carrier or a reseller, which provides it to end users.
///
/// The holder remains responsible for the number. `ResumeNumber` ends the delegation. Source: 47 CFR 52.15(f)(1); rule
/// S6 of `docs/concepts/RULES.md`.
package struct SetIntermediate: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    /// The carrier that the number is delegated to, stored in `alt_spid`. `nil` leaves `alt_spid` unchanged.
    package var delegate: OCN?
    /// The OCN table's record of the carrier that the number is delegated to, or `nil` if there is no record.
    package var delegateRecord: OCNRecord?

    package init(context: CommandContext, number: TelephoneNumber, delegate: OCN?, delegateRecord: OCNRecord?) {
        self.context = context
        self.number = number
        self.delegate = delegate
        self.delegateRecord = delegateRecord
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        var digest = context.digest(of: .setIntermediate)
        digest.combine(delegate?.description)
        return context.decide(.setIntermediate, digest: digest, current: current, version: version) {
            (current, _) throws(Refusal) in
            var record = current
            if let delegate {
                guard delegate != current.ocn else {
                    throw .invalid("alt_spid", delegate.description, "must not be the carrier that holds the number")
                }
                if let refusal = delegateRecord.refusalAsHolder(delegate) {
                    throw refusal
                }
                record.altSPID = delegate
            }
            return record
        }
    }
}
