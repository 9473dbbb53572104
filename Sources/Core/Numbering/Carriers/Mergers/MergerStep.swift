/// The changes that a merger makes to customers, their users, reversals and port orders, and the mark that it leaves on
/// every record.
///
/// Nodes run these commands, and running one again has no effect. They are not added to a record's list of recent
/// requests.
package struct MergerStep: Sendable {
    package let context: CommandContext
    package let scope: MergerScope
    /// The history's `source` of every version that this merger writes.
    let mark: String
    /// The `source` of a version in which the merger stored an inherited LRN.
    let pinMark: String

    package init(context: CommandContext, id: Identifier, scope: MergerScope) {
        self.context = context
        self.scope = scope
        mark = "merger \(id.uuid.prefix(8)) of \(scope.source) into \(scope.target)"
        pinMark = mark + ", LRN kept"
    }

    /// Creates the step that moves a split customer's users once their own carrier has removed the customer.
    package init(splitCustomer id: CustomerID, movingTo carrier: OCN, context: CommandContext) {
        self.context = context
        scope = MergerScope(source: id.ocn, target: carrier)
        mark = "removal of a split customer at \(id.ocn)"
        pinMark = mark
    }

    func provenance(after previous: Provenance?, isPinned: Bool = false) -> Provenance {
        var provenance = context.provenance(of: .mergeCarriers, after: previous)
        provenance.source = isPinned ? pinMark : mark
        return provenance
    }

    /// Whether this merger gave the block to the receiving carrier.
    package func hasMoved(_ block: BlockRecord) -> Bool {
        block.holder == scope.target && block.provenance.source == mark
    }

    // MARK: - Customers

    /// Creates or updates the receiving carrier's record of a customer. If both carriers have one, each field keeps the
    /// value that a carrier set last, according to the `earlier` versions of both records.
    ///
    /// The command always writes, which keeps a stale node from removing this record in an opposite merger.
    package func copy(
        _ customer: CustomerRecord,
        over current: CustomerRecord?,
        earlier: [CustomerRecord] = []
    ) -> Decision<CustomerRecord> {
        guard !customer.isRemoved else { return .refuse(.notFound) }
        var record = customer
        // The fields are sealed as one value. Unless this node can read both records, one of them wins as a whole.
        let isWhole = customer.name.isSealed || current?.name.isSealed == true
        func keepLatest<Value: Equatable>(_ field: WritableKeyPath<CustomerRecord, Value>) {
            /// A value that a merger has copied yields to any that a carrier has set.
            func rank(of latest: CustomerRecord) -> (Int, Timestamp) {
                let same = earlier.reversed().filter { $0.id == latest.id }.prefix {
                    isWhole
                        ? ($0.name, $0.reference, $0.contact) == (latest.name, latest.reference, latest.contact)
                        : $0[keyPath: field] == latest[keyPath: field]
                }
                let origin = (same.last ?? latest).provenance
                return (origin.operation == .mergeCarriers ? 0 : 1, origin.time)
            }
            guard let current, !current.isRemoved, rank(of: current) > rank(of: customer) else { return }
            record[keyPath: field] = current[keyPath: field]
        }
        keepLatest(\.name)
        keepLatest(\.reference)
        keepLatest(\.contact)
        record.id = scope.successor(of: customer.id)
        record.requests = current?.requests ?? RequestRing()
        record.provenance = provenance(after: current?.provenance)
        return .write(record)
    }

    /// Removes the old carrier's record of a customer that has moved entirely.
    package func remove(_ current: CustomerRecord?) -> Decision<CustomerRecord> {
        guard var record = current else { return .refuse(.notFound) }
        guard !record.isRemoved else { return .repeated(record) }
        record.isRemoved = true
        record.provenance = provenance(after: record.provenance)
        return .write(record)
    }

    /// Links one of a customer's users to the receiving carrier's record of the customer.
    package func link(_ current: AccountRecord?, of customer: CustomerID) -> Decision<AccountRecord> {
        guard var record = current else { return .refuse(.notFound) }
        let (known, successor) = (record.customers, scope.successor(of: customer))
        guard known.contains(customer), !known.contains(successor) else { return .repeated(record) }
        record.linkedCustomers = known.dropFirst() + [successor]
        record.provenance = provenance(after: record.provenance)
        return .write(record)
    }

    /// Moves one of a customer's users. The password, passkeys and sessions stay valid, and so does the old ID, which
    /// earlier versions of the numbers name.
    package func move(_ current: AccountRecord?, of customer: CustomerID) -> Decision<AccountRecord> {
        guard var record = current else { return .refuse(.notFound) }
        guard record.customer == customer else { return .repeated(record) }
        let successor = scope.successor(of: customer)
        record.linkedCustomers = record.customers.filter { $0 != successor }
        (record.ocn, record.customer) = (scope.target, successor)
        record.provenance = provenance(after: record.provenance)
        return .write(record)
    }

    // MARK: - Reversals

    /// Whether the receiving carrier takes the old carrier's place in a reversal that nobody has answered.
    package func moves(_ reversal: PortReversalRecord) -> Bool {
        reversal.state(at: context.now) == .requested
            && [reversal.port.losing, reversal.port.gaining].contains(scope.source)
            && !scope.joins(reversal.port.gaining, reversal.port.losing) && reversal.numbers.allSatisfy(scope.covers)
    }

    package func move(reversal current: PortReversalRecord?) -> Decision<PortReversalRecord> {
        guard var record = current else { return .refuse(.notFound) }
        guard moves(record) else { return .repeated(record) }
        if record.port.losing == scope.source {
            record.port.losing = scope.target
        } else {
            record.port.gaining = scope.target
        }
        record.provenance = provenance(after: record.provenance)
        return .write(record)
    }

    // MARK: - Port orders

    /// What a merger does with a port order.
    package enum PortOrderFate: Sendable {
        case stays
        /// The receiving carrier takes the old carrier's place.
        case moves
        /// The order runs between the two carriers, so the numbers in the merger's scope leave it.
        case shrinks
        /// The old carrier is the losing carrier of only some of the numbers afterward, which an order cannot express.
        case splits
    }

    package func fate(of order: PortRecord) -> PortOrderFate {
        guard order.gaining == scope.source || order.losing == scope.source else { return .stays }
        guard order.state.isOpen else {
            // An order that has ported numbers stays as it happened, but one that has failed can still be corrected.
            let isFailed = order.needsCorrection && order.state != .completed
            let isWanted = order.gaining == scope.source && order.losing != scope.target
            return isFailed && isWanted && order.failedNumbers.allSatisfy(scope.covers) ? .moves : .stays
        }
        let covered = order.numbers.count(where: scope.covers)
        guard covered > 0 else { return .stays }
        if scope.joins(order.gaining, order.losing) { return .shrinks }
        return covered == order.count ? .moves : order.losing == scope.source ? .splits : .stays
    }

    /// Gives these LRNs to those of an order's numbers that have none.
    package func pin(_ lrns: [TelephoneNumber: TelephoneNumber], in current: PortRecord?) -> Decision<
        PortRecord
    > {
        guard let current else { return .refuse(.notFound) }
        let (all, former) = (current.allNumbers, current.routing)
        let pins = Set(all.filter { former.routing(of: $0).routingNumber == nil }.map { lrns[$0] })
        guard pins.contains(where: { $0 != nil }) else { return .repeated(current) }
        guard ![.moving, .completed].contains(current.settled(at: context.now).state) else {
            return .refuse(.portTooLate(since: current.closesAt))
        }
        var order = current
        if pins.count == 1, let lrn = pins.first {
            order.routing.common.routingNumber = lrn
        } else {
            order.routing = PortOrderRouting(common: former.common, numbers: all) {
                former.own(of: $0).completed(from: PortRouting(routingNumber: lrns[$0]))
            }
        }
        order.provenance = provenance(after: current.provenance, isPinned: true)
        return .write(order)
    }

    package func move(_ current: PortRecord?) -> Decision<PortRecord> {
        guard let current else { return .refuse(.notFound) }
        var order = current.settled(at: context.now)
        switch fate(of: order) {
        case .stays, .splits: return .repeated(current)
        // Some of the numbers may already show the port as completed.
        case _ where order.state == .moving: return .refuse(.portTooLate(since: order.closesAt))
        case .moves where order.gaining == scope.source:
            order.gaining = scope.target
            order.routing.updateValues { $0.customer = $0.customer.map(scope.successor) }
        case .moves:
            order.losing = scope.target
        case .shrinks:
            let time = max(context.now, order.updatedAt)
            let numbers = order.numbers.filter(scope.covers)
            // Numbers that leave for an obstacle cause no notices.
            let obstacle = PortRemoval.mergerObstacle
            order.remove(numbers, as: .cancelled, obstacle: obstacle, at: time, by: .registry)
        }
        order.provenance = provenance(after: current.provenance)
        return .write(order)
    }
}
