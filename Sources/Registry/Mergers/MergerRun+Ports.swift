import Numbering
import Replication
import Wire

/// Moves port orders, port-ins and reversals.
extension MergerRun {
    func movePortOrders() async throws {
        let portOuts = RegistryIndex.portOrders(.losing, isEnded: false, of: scope.target)
        movedOrders = Set(try await inventory.orders(under: [portOuts]).map(\.id))
        for known in try await inventory.sourceOrders() {
            let (order, step) = (try await PortOrderRecord.latest(known.id, in: records).value().record, inventory.step)
            let fate = step.fate(of: order)
            guard fate == .moves || fate == .shrinks, inventory.predates(order) else { continue }
            // Binding compares each number's carrier with the order's. Both states end within a minute.
            guard order.state != .placing, order.state != .moving else {
                isWaiting = true
                continue
            }
            if fate == .moves, order.gaining == scope.source {
                try await copy(order.routing.customers.subtracting(copied.keys))
                guard try await pinLRNs(of: order) else { continue }
                // The numbers come first, because they can be found only through an order that names the old carrier.
                guard try await moveNumbers(in: order) else { continue }
            }
            let move = Command<PortOrderRecord>(key: RegisterKeys.key(portOrder: order.id)) { current, _ in
                step.move(current)
            }
            guard let next = try await write([move]).first else { continue }
            if next.losing == scope.target { movedOrders.insert(order.id) }
            if fate == .moves, next.provenance.operation == .mergeCarriers { merger.moved[.portOrders] += 1 }
        }
    }

    /// Returns `false` if the order has no room for its LRNs. Moving it would then send its calls to another switch.
    private func pinLRNs(of order: PortOrderRecord) async throws -> Bool {
        let numbers = (order.numbers + order.failedNumbers).filter(scope.covers)
        let lrns = zip(numbers, inventory.routings(of: numbers)).reduce(into: [TelephoneNumber: TelephoneNumber]()) {
            $0[$1.0] = $1.1.pinnedLRN(ofPorting: $1.0, to: order.gaining)
        }
        guard !lrns.isEmpty else { return true }
        let pin = Command<PortOrderRecord>(key: RegisterKeys.key(portOrder: order.id)) {
            [step = inventory.step] current, _ in step.pin(lrns, in: current)
        }
        // The LRNs can use some of the room that a full order has left for later changes.
        let limit = PortOrderRecord.byteLimit + (8 << 10)
        return try await !write([pin.refusing { $1.refusalOfRouting(replacing: $0?.routing ?? .none, limit: limit) }])
            .isEmpty
    }

    /// Keeps the buyer's own port-ins from inheriting the LRNs of the blocks that are about to move.
    ///
    /// An order in its last minute, or without room for more LRNs, can't be changed. The blocks then wait for it.
    func pinTargetPortIns() async throws {
        try await inventory.forTargetPortIns { _ = try await merge($0) }
        let open = RegistryIndex.portOrders(.gaining, isEnded: false, of: scope.target)
        for order in try await inventory.orders(under: [open]) where order.gaining == scope.target {
            guard try await pinLRNs(of: order) else {
                throw Setback.temporary("port order \(order.id.uuid) must complete or get an LRN first")
            }
        }
    }

    /// Returns whether all of the numbers in a port-in order now name the receiving carrier.
    func moveNumbers(in order: PortOrderRecord) async throws -> Bool {
        for part in (order.numbers + order.failedNumbers).parts(of: MergerInventory.pageSize) {
            // This node may not have heard yet that a number is in the order.
            let listed = try await OrderBook(records: records).latest(Array(part)).compactMap(\.self).filter {
                $0.port?.order == order.id
            }
            guard try await merge(listed, in: order.id).count == listed.count else { return false }
        }
        return true
    }

    func movePortIns(_ page: [NumberRecord]) async throws {
        guard !page.isEmpty else { return }
        let moving = page.filter { $0.ocn != scope.target }
        try await copy(Set(moving.compactMap { $0.port?.routing.customer }).subtracting(copied.keys))
        merger.moved[.ports] += try await merge(page).count { $0.port?.gaining == scope.target }
        try await save()
    }

    func moveReversals() async throws {
        let step = inventory.step
        let moves = try await inventory.reversals().map {
            Command<PortReversalRecord>(key: RegisterKeys.key(portReversal: $0.id)) { current, _ in
                step.move(reversal: current)
            }
        }
        merger.moved[.ports] += try await write(moves).count {
            [$0.port.losing, $0.port.gaining].contains(scope.target)
        }
    }
}
