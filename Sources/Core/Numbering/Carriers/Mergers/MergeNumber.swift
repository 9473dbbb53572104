/// Applies a carrier merger to one number: moves the number, or its pending or failed port-in, and keeps its route.
///
/// A merger is not a port. The number keeps its state, locks, credentials, certificate and every field, and no lock
/// prevents the move. Running the command again has no effect.
package struct MergeNumber: Sendable {
    package let step: MergerStep
    package let routing: MergerRouting
    /// The port orders in which the receiving carrier has become the losing carrier. A number in any other order stays
    /// with the carrier that the order names.
    package let movedOrders: Set<Identifier>
    /// The port order in which the receiving carrier is about to become the gaining carrier.
    package var movingPortIn: Identifier?

    package init(step: MergerStep, routing: MergerRouting, movedOrders: Set<Identifier>) {
        self.step = step
        self.routing = routing
        self.movedOrders = movedOrders
    }

    private var scope: MergerScope { step.scope }
    private var now: Timestamp { step.context.now }

    /// Decides the outcome from the number's current record and version.
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        guard let current else { return .refuse(.notAssigned) }
        let settled = current.settled(at: now)
        guard !settled.isAvailable(at: now), scope.covers(settled.number) else { return .repeated(current) }
        var record = merged(settled)
        let kept = keptLRN(from: settled, to: record)
        if let kept { record.routingNumber = kept }
        // A port-out that is due is stored too, so that the old carrier is seen to have nothing left.
        guard record != settled || record.ocn != current.ocn else { return .repeated(current) }
        record.provenance = step.provenance(after: current.provenance, isPinned: kept != nil)
        return .write(record)
    }

    /// Removes the LRN that the merger stored on the number, if the number now inherits the same one from its block.
    package func unpin(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        guard let current else { return .refuse(.notAssigned) }
        guard current.provenance.source == step.pinMark, !current.isOvertaken(by: now) else {
            return .repeated(current)
        }
        var record = current
        record.routingNumber = nil
        guard lrn(of: record, in: routing.now) == current.routingNumber else { return .repeated(current) }
        record.provenance = step.provenance(after: current.provenance)
        return .write(record)
    }

    /// Returns the routing conflict that the merger causes for a number, if any.
    package func conflict(of record: NumberRecord) -> MergerConflict.Kind? {
        let old = formerLRN(of: record)
        guard old != lrn(of: merged(record), in: routing.after) else { return nil }
        return old == nil ? .missingLRN : .inheritedLRN
    }

    /// Whether a number has only its digits as a route, and they will lead to another carrier. Numbers move before their
    /// blocks, and a merger can be stopped in between, so that state counts too.
    package func strands(_ record: NumberRecord) -> Bool {
        let (number, before) = (record.number, routing.route(of: record.number, OwnRoute(record), in: routing.before))
        let moved: OwnRoute? = OwnRoute(merged(record))
        return before.ocn != nil && before.lrn == nil && before.leadsToCarrier
            && [routing.now, routing.after].contains { !routing.route(of: number, moved, in: $0).leadsToCarrier }
            && SIPAddresses.pack(record.reachability, of: number).isEmpty
    }

    private func merged(_ current: NumberRecord) -> NumberRecord {
        var record = current
        if let port = record.port, port.isOpen {
            if scope.joins(port.gaining, record.ocn) {
                // The order decides when its numbers are no longer ported.
                guard port.order == nil else { return record }
                record.cancelPort(at: step.context.time(after: record), by: .registry)
                // A port that the merger made pointless has no routing to keep for a resubmission.
                record.port?.cancelledIn = nil
            } else if port.gaining == scope.source {
                // A number that was coming back to its first carrier is routed by its digits, and still must be.
                if record.originalOCN == scope.source { record.originalOCN = scope.target }
                record.port = moved(port, of: record.number)
                record.gainingRoutingNumber =
                    record.gainingRoutingNumber ?? routing.carrierLRN(scope.target, record.number)
            } else if port.gaining == scope.target {
                record.port = moved(port, of: record.number)
            } else if let order = port.order, !movedOrders.contains(order) {
                return record
            }
        } else if record.mayHideLastPort, record.port?.gaining == scope.source,
            record.port?.order.map({ $0 == movingPortIn }) ?? (record.ocn != scope.target)
        {
            record.port = current.port.map { moved($0, of: current.number) }
        }
        guard record.ocn == scope.source else { return record }
        record.ocn = scope.target
        if record.originalOCN == scope.source { record.originalOCN = scope.target }
        record.customer = record.customer.map(scope.successor)
        record.allocatedBy = nil
        // A port that has failed can still be restored or resubmitted. A completed port stays as it happened, and so
        // does an order's that has ended.
        if let port = record.port, port.state != .completed, port.losing == scope.source, port.gaining != scope.target,
            port.isOpen || port.order == nil
        {
            record.port?.losing = scope.target
        }
        return record
    }

    /// Gives a port-in to the receiving carrier. The port keeps its LRN, because the switches move too.
    private func moved(_ portIn: NumberPort, of number: TelephoneNumber) -> NumberPort {
        var port = portIn
        // An order has the routing of its numbers.
        if port.order == nil, port.routing.routingNumber == nil {
            port.routing.routingNumber = routing.pinnedLRN(ofPorting: number, to: port.gaining)
        }
        port.gaining = scope.target
        port.routing.customer = port.routing.customer.map(scope.successor)
        return port
    }

    /// Returns the LRN to store on the number, or `nil` if the number keeps its LRN without one.
    private func keptLRN(from old: NumberRecord, to new: NumberRecord) -> TelephoneNumber? {
        guard old.routingNumber == nil, let former = formerLRN(of: old) else { return nil }
        return [routing.now, routing.after].allSatisfy { lrn(of: new, in: $0) == former } ? nil : former
    }

    /// A number that the old carrier allocated just before its block moved has lost the block's LRN, and gets it back.
    private func formerLRN(of record: NumberRecord) -> TelephoneNumber? {
        lrn(of: record, in: record.ocn == scope.source ? routing.before : routing.now)
    }

    private func lrn(of record: NumberRecord, in blocks: MergerRouting.Blocks) -> TelephoneNumber? {
        guard record.ocn == scope.source || record.ocn == scope.target else { return nil }
        var record = record
        // A quarantined number needs its route again when the quarantine is lifted.
        if record.state == .quarantined { record.state = .suspended }
        return OwnRoute(record).flatMap { routing.lrn(of: record.number, $0, in: blocks) }
    }
}
