/// Binds a number to a port order, after which the order controls the number's port.
///
/// Nodes run this command for each number of an order that is being placed; only the first run for a number has an
/// effect. The command is not added to the record's list of recent requests.
package struct BindNumber: Sendable {
    package var context: CommandContext
    package var order: PortRecord
    /// The gaining carrier's record in the OCN table, or `nil` if it has none.
    package var gainingRecord: OCNRecord?
    package var policy: PortingPolicy
    package var plan: NumberingPlan?
    /// The record that the number gets if nobody has it, where its block's holder answers for it.
    package var unregistered: NumberRecord?

    package init(
        context: CommandContext,
        order: PortRecord,
        gainingRecord: OCNRecord?,
        policy: PortingPolicy
    ) {
        self.context = context
        self.order = order
        self.gainingRecord = gainingRecord
        self.policy = policy
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        if let denial = context.denial(of: .completePort, resource: .common) {
            return .refuse(denial)
        }
        if let current, current.boundOrder == order.id {
            return .repeated(current)
        }
        let start = context.record(toPort: current, orElse: unregistered)
        let obstacles = NumberRecord.obstacles(
            toOrdering: start,
            from: order.losing,
            to: order.gaining,
            gainingRecord,
            at: context.now,
            requestedUnder: order.hasIdleNumbers ? plan : nil
        )
        if let obstacle = obstacles.first {
            return .refuse(obstacle)
        }
        guard var record = start?.settled(at: context.now) else {
            return .refuse(.notAssigned)
        }
        // An order ports a number only once. Do not bind a number that has since returned to the losing carrier.
        guard current?.port?.order != order.id,
            current?.settled(at: context.now).carrierSince ?? .epoch <= order.placedAt
        else {
            return .refuse(.portState(record.portState))
        }
        if let hash = order.pin?.hash {
            // The PIN may have been replaced since it was verified.
            let obstacles = record.obstacles(toMovingBy: hash, dueAt: order.dueAt, policy, at: order.placedAt)
            if let obstacle = obstacles.first {
                return .refuse(obstacle)
            }
            record.pin = nil
            record.portProtection.attempts = .none
        }
        let requested = NumberPort(
            state: .requested,
            gaining: order.gaining,
            losing: order.losing,
            hasPIN: order.pin != nil,
            requestedAt: order.placedAt,
            dueAt: order.dueAt,
            changedAt: order.placedAt,
            changedBy: .gaining,
            order: order.id
        )
        record.begin(requested, gainingRecord: gainingRecord, plan: plan)
        record = record.following(order)
        record.provenance = context.provenance(of: .requestPort, after: current?.provenance)
        return .write(record)
    }
}

/// Writes a port order's latest step to the record of a number that is bound to the order. The number was approved,
/// rescheduled, removed from the order or ported.
///
/// Running the command again has no effect.
package struct SettleNumber: Sendable {
    package var context: CommandContext
    /// The order, from a quorum read.
    package var order: PortRecord

    package init(context: CommandContext, order: PortRecord) {
        self.context = context
        self.order = order
    }

    /// Decides the outcome from the current record and its version.
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        context.decideOnExisting(.completePort, current, orElse: .notAssigned) { current in
            var record = current.following(order).settled(at: context.now, under: order)
            guard record != current else {
                return .repeated(current)
            }
            let operation = Self.operation(from: current.portState, to: record.portState)
            record.provenance = context.provenance(of: operation, after: current.provenance)
            return .write(record)
        }
    }

    /// Whether a record already shows everything that this command would write. A stale record can be trusted if it
    /// does, because a number's port never goes back to an earlier step of its order.
    package func isDone(for record: NumberRecord) -> Bool {
        record.port?.order == order.id && record.following(order).settled(at: context.now, under: order) == record
    }

    /// Returns the operation that the history, the change feed and webhooks show for a step.
    private static func operation(from former: PortState, to state: PortState) -> Operation {
        switch state {
        case .conflict where former != .conflict: .disputePort
        case .requested where former == .conflict: .resubmitPort
        case .approved where former != .approved: .approvePort
        // The order was rescheduled, which is also a `requestPort` in the order's own record.
        case .requested, .approved, .conflict: .requestPort
        case .rejected: .rejectPort
        case .cancelled: .cancelPort
        case .completed, .expired, .idle, .cooling: .completePort
        }
    }
}
