/// Enters a merger in the record of one of its two carriers, before the merger moves anything.
///
/// Two mergers that interfere share a carrier, so consensus on that carrier's record decides which of them runs. A claim
/// needs no release, because it ends with its merger.
package struct ClaimCarrier: Sendable {
    package var context: CommandContext
    package var merger: Identifier
    /// The claims that were found not to interfere, and whether each one's merger is still running.
    package var checked: [Identifier: Bool]

    package init(context: CommandContext, merger: Identifier, checked: [Identifier: Bool]) {
        self.context = context
        self.merger = merger
        self.checked = checked
    }

    /// Decides the outcome from the carrier's current record and version.
    package func decide(current: OCNRecord?, version: UInt64) -> Decision<OCNRecord> {
        guard var record = current else { return .refuse(.notFound) }
        guard !record.mergers.contains(merger) else { return .repeated(record) }
        guard record.mergers.allSatisfy({ checked[$0] != nil }) else {
            return .refuse(.versionMismatch(current: version))
        }
        record.mergers = record.mergers.filter { checked[$0] == true } + [merger]
        // A claim changes nothing that a client sees, so it must not fail `If-Match`.
        record.provenance = context.provenance(of: .mergeCarriers, after: record.provenance, isAttempt: true)
        return .write(record)
    }
}
