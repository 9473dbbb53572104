/// Records that a node has completed one step of a two-phase deactivation. The last step ends the deactivation.
///
/// The command is not added to the record's list of recent requests. The command is idempotent without that list,
/// because the record lists the nodes that have completed each step.
package struct AdvanceDeactivation: Sendable {
    package var context: CommandContext
    /// The operation that authorizes changes to the kind of record that is being deactivated.
    package var operation: Operation
    /// The `Deactivation.began` version that identifies the deactivation.
    package var began: UInt64
    package var step: DeactivationStep
    /// All voting nodes.
    package var voters: [UInt16]
    /// The membership epoch in which the node completed the step. `voters` lists the voters of this epoch.
    package var epoch: UInt32

    package init(
        context: CommandContext,
        operation: Operation,
        began: UInt64,
        step: DeactivationStep,
        voters: [UInt16],
        epoch: UInt32
    ) {
        self.context = context
        self.operation = operation
        self.began = began
        self.step = step
        self.voters = voters
        self.epoch = epoch
    }

    /// Decides the outcome from the current record and its version.
    package func decide<Record: DeactivatableRecord>(current: Record?, version: UInt64) -> Decision<Record> {
        context.decideOnExisting(operation, current, orElse: .notFound) { current in
            guard var deactivation = current.deactivation, deactivation.began == began else {
                return .refuse(.notFound)
            }
            guard epoch >= deactivation.epoch else { return .repeated(current) }
            if step == .fence { deactivation.enter(epoch) }
            guard deactivation.next(for: context.node, voters: voters) == step else {
                return .repeated(current)
            }
            switch step {
            case .confirm: deactivation.confirmed = (deactivation.confirmed + [context.node]).sorted()
            case .fence: deactivation.fenced = (deactivation.fenced + [context.node]).sorted()
            }
            var record = current
            record.deactivation = deactivation.waitingFor(.fence, voters: voters).isEmpty ? nil : deactivation
            // A merger's record goes on saying which node ran it.
            if operation != .mergeCarriers {
                record.provenance = context.provenance(of: operation, after: current.provenance)
            }
            return .write(record)
        }
    }
}
