extension NumberRecord {
    /// The order that controls the number's port, or `nil` if the port is not part of an order or has ended.
    package var boundOrder: Identifier? {
        guard let port, port.isOpen else {
            return nil
        }
        return port.order
    }

    /// Returns the record with the order's effects up to `now` applied. A number that is not bound to the order is
    /// unchanged.
    package func settled(at now: Timestamp, under order: PortRecord) -> NumberRecord {
        guard boundOrder == order.id else {
            return self
        }
        var record = self
        switch order.fate(of: number) {
        case .waits: break
        case .moves(let time):
            guard time <= now else { break }
            record = withTerms(of: order)
            record.completePort(at: time, by: nil)
        case .left(let removal):
            record.port?.move(
                to: removal?.state.portState ?? order.state.portState,
                at: removal?.at ?? order.changedAt,
                by: removal?.by ?? order.changedBy
            )
            record.port?.cause = removal?.cause
            // A merger may have reached the order and not yet the number.
            record.port?.gaining = order.gaining
            record.port?.losing = order.losing
        }
        return record
    }

    /// Returns the record with the order's approval and due date copied to its port, so that each step of the order
    /// is a version of the number. Nothing is decided from the copy, because the order stays authoritative.
    ///
    /// `order` may be stale. If the port already shows a later step, the record is unchanged.
    package func following(_ order: PortRecord) -> NumberRecord {
        guard boundOrder == order.id, var port, order.reschedulings >= port.orderReschedulings else {
            return self
        }
        if order.state == .conflict, order.fate(of: number) == .waits {
            if port.state != .conflict { port.move(to: .conflict, at: order.changedAt, by: order.changedBy) }
            (port.cause, port.conflictUntil, port.wasDisputed) = (order.conflictCause, order.conflictUntil, true)
        } else if order.agreed.isSortedAndContains(number) {
            if port.state != .approved {
                // The order notes when its last number was approved, but not an approval of only some numbers.
                let isPartial = order.state == .requested
                let time = isPartial ? order.updatedAt : order.changedAt
                port.move(to: .approved, at: time, by: isPartial ? .losing : order.changedBy)
                port.approvedAt = time
            }
        } else if !order.asked.isSortedAndContains(number) {
            return self
        } else if port.state != .requested {
            // A dispute has ended, or an earlier due date at a node up to 0.5.0 has withdrawn the approval.
            guard order.reschedulings > port.orderReschedulings else { return self }
            port.move(to: .requested, at: order.changedAt, by: .gaining)
            port.approvedAt = nil
        }
        // An answer can end auto-approval, and only a new date brings it back.
        if order.silence == .refuses || order.reschedulings > port.orderReschedulings { port.silence = order.silence }
        port.orderReschedulings = order.reschedulings
        port.respondBy = order.respondBy
        port.dueAt = order.dueAt
        port.proposedDueAt = order.proposedDueAt
        port.stoppableUntil = order.stoppableUntil
        var record = self
        record.port = port
        return record
    }

    /// Returns the record with the order's progress, routing and CSR details. The result is only for display and must
    /// never be stored, because only the order stores the routing and the details.
    package func showing(_ order: PortRecord) -> NumberRecord {
        guard boundOrder == order.id else {
            return self
        }
        var record = following(order).withTerms(of: order)
        record.port?.details = order.details
        return record
    }

    /// Completes a pending port to `carrier`. The version that ported a number away from that carrier can be the first
    /// to store its port-in, so that no version shows the number as the carrier held it. `order` is `boundOrder`.
    package func asHeld(by carrier: OCN?, order: PortRecord?) -> NumberRecord {
        var record = order.map(withTerms) ?? self
        guard let port = record.port, port.isOpen, port.gaining == carrier else { return self }
        record.completePort(at: port.dueAt, by: nil)
        return record
    }

    /// Copies the order's carriers and routing. A merger may have changed a carrier in only one of the two records so far.
    private func withTerms(of order: PortRecord) -> NumberRecord {
        var record = self
        record.port?.gaining = order.gaining
        record.port?.losing = order.losing
        record.port?.routing = order.routing.routing(of: number)
        return record
    }

    /// Runs a command on a number that may be bound to a port order.
    ///
    /// Every command goes through this method, so commands don't need to know about orders. The method also prevents
    /// any command from removing a number from an order that still depends on that number. `order` comes from a quorum
    /// read, or is `nil` if it has not been read yet. `command` decides from the current record and its version.
    package static func decide(
        _ current: NumberRecord?,
        _ version: UInt64,
        at now: Timestamp,
        under order: PortRecord?,
        by command: (NumberRecord?, UInt64) -> Decision<NumberRecord>
    ) -> Decision<NumberRecord> {
        guard let current, let id = current.boundOrder else {
            return command(current, version)
        }
        guard let order, order.id == id else {
            return .refuse(.portOrderUnread(id))
        }
        let settled = current.settled(at: now, under: order)
        let decision = command(settled, version)
        guard settled.boundOrder != nil, case .write(let next) = decision, !next.keepsPort(of: settled) else {
            return decision
        }
        return .refuse(.portOrdered(id))
    }

    /// Whether the number can still be ported as its order specifies.
    private func keepsPort(of former: NumberRecord) -> Bool {
        // A merger renames a carrier in the order and in its numbers alike.
        if provenance.operation == .mergeCarriers, provenance != former.provenance { return true }
        return port == former.port && ocn == former.ocn
            && (Self.portableStates.contains(state) || state == former.state)
            && !locks.contains(.registryPort)
    }
}

extension NumberRecord {
    /// Returns every reason that an order cannot port a number now. The result is empty if the number is portable.
    ///
    /// `current` is `nil` for a number that was never allocated. `losing` is the carrier that the order is addressed
    /// to, or `nil` if the losing carrier is not determined yet.
    /// With a `plan`, the order can also take an idle number.
    package static func obstacles(
        toOrdering current: NumberRecord?,
        from losing: OCN?,
        to gaining: OCN,
        _ gainingRecord: OCNRecord?,
        at now: Timestamp,
        requestedUnder plan: NumberingPlan? = nil
    ) -> [Refusal] {
        guard let record = current?.settled(at: now), !record.isAvailable(at: now) else {
            return [.notAssigned]
        }
        let obstacles = record.obstaclesToPorting(to: gaining, gainingRecord, at: now, requestedUnder: plan)
        guard let losing, let ocn = record.ocn, ocn != losing, ocn != gaining else {
            return obstacles
        }
        return obstacles + [.otherCarrier(ocn)]
    }
}
