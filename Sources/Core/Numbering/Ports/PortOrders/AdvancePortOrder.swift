/// Advances a port order through a step that requires no user action. Several nodes can safely run this command for the
/// same step.
///
/// The command is not added to the record's list of recent requests.
package struct AdvancePortOrder: Sendable {
    package enum Step: Sendable {
        /// Persists time-driven changes to the port order. Such changes are authoritative only after they are
        /// persisted.
        case settle
        /// Asks the losing carrier to approve the numbers that were bound to the order, unless the order was placed
        /// with a PIN. `without` contains the numbers that could not be bound, grouped by problem code.
        case ask(without: [String: [TelephoneNumber]])
        /// Records that every number's own record shows the given version of the order.
        case tidy(version: UInt64)
    }

    package var context: CommandContext
    package var step: Step

    package init(context: CommandContext, step: Step) {
        self.context = context
        self.step = step
    }

    /// Decides the outcome from the current record and its version.
    package func decide(current: PortRecord?, version: UInt64) -> Decision<PortRecord> {
        context.decideOnExisting(.completePort, current, orElse: .notFound) { current in
            var order = current.settled(at: context.now)
            let time = max(context.now, order.updatedAt)
            switch step {
            case .settle: break
            case .ask(let unbound): ask(&order, without: unbound, at: time)
            case .tidy(let seen):
                if seen == version, order == current { tidy(&order, at: time) }
            }
            guard order != current else {
                return .repeated(current)
            }
            // Noting that the numbers are up to date changes nothing that a client sees, so it must not fail
            // `If-Match`.
            var untidy = order
            untidy.hasLooseEnds = current.hasLooseEnds
            order.provenance = context.provenance(
                of: .completePort,
                after: current.provenance,
                isAttempt: untidy == current
            )
            return .write(order)
        }
    }

    private func ask(_ order: inout PortRecord, without unbound: [String: [TelephoneNumber]], at time: Timestamp) {
        guard order.state == .placing else {
            return
        }
        order.state = .requested
        order.changedAt = time
        for (obstacle, numbers) in unbound.sorted(by: { $0.key < $1.key }) {
            let left = order.asked.intersection(.sortedOnce(numbers))
            order.remove(left, as: .cancelled, obstacle: obstacle, at: time, by: .registry)
        }
        if order.pin != nil {
            order.pin?.hash = nil
            if order.state == .requested { order.agree(to: order.asked, at: time, by: order.changedBy) }
        }
    }

    private func tidy(_ order: inout PortRecord, at time: Timestamp) {
        guard order.state != .moving || order.dueAt <= context.now else {
            return
        }
        order.hasLooseEnds = false
        if order.state == .moving {
            order.state = .completed
            order.changedAt = order.dueAt
        }
    }
}
