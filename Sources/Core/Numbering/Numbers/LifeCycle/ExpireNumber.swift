/// Stores the end of a reservation or aging period, so that the change feed and webhooks report it.
///
/// The number is available from the moment that the period ends, whether or not this command has run. Several nodes can
/// safely run the command, because only the first run has an effect. The command is not added to the record's list of
/// recent requests.
package struct ExpireNumber: Sendable {
    package var context: CommandContext
    /// The number's new GUSI, which marks the earlier versions as a former holder's.
    package var gusi: Identifier

    package init(context: CommandContext, gusi: Identifier) {
        self.context = context
        self.gusi = gusi
    }

    /// Decides the outcome from the current record and its version.
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        context.decideOnExisting(.releaseNumber, current, orElse: .notAssigned) { current in
            guard current.hasLapsed(at: context.now) else {
                return .repeated(current)
            }
            var record = current.emptied(id: current.id, gusi: gusi, state: .available, ocn: nil, at: current.createdAt)
            record.provenance = context.provenance(of: .releaseNumber, after: current.provenance)
            return .write(record)
        }
    }
}
