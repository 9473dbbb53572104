/// Puts a number back in service with its holder after a suspension, a delegation to another company or a quarantine.
///
/// RFC 8396, section 4.2.3.2, describes how a delegation ends.
package struct ResumeNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber

    package init(context: CommandContext, number: TelephoneNumber) {
        self.context = context
        self.number = number
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = context.digest(of: .resumeNumber)
        return context.decide(.resumeNumber, digest: digest, current: current, version: version) { current, _ in
            current
        }
    }
}
