/// Takes a number out of service temporarily. The number stays assigned to its carrier.
///
/// See rule S1 of `docs/concepts/RULES.md`.
package struct SuspendNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber

    package init(context: CommandContext, number: TelephoneNumber) {
        self.context = context
        self.number = number
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = context.digest(of: .suspendNumber)
        return context.decide(.suspendNumber, digest: digest, current: current, version: version) { current, _ in
            current
        }
    }
}
