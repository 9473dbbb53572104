import Algorithms
import Numbering
import Replication
import Wire

/// Moves port orders, port-ins and reversals.
extension MergerRun {
    /// Fewer than other records, because an order can list 20,000 numbers.
    private static let ordersAtOnce: Int = 100

    func movePortOrders() async throws {
        let portOuts = RegistryIndex.portOrders(.losing, isEnded: false, of: scope.target)
        movedOrders = Set(try await inventory.orders(under: [portOuts]).map(\.id))
        for part in try await inventory.sourceOrders().chunks(ofCount: Self.ordersAtOnce) {
            try await move(orders: movable(among: part.map(\.id)))
        }
    }

    /// Returns the latest versions of the orders that the merger can change now.
    private func movable(among ids: [Identifier]) async throws -> [PortRecord] {
        let step = inventory.step
        return try await PortRecord.latest(ids, in: records).map { try $0.get().record }.filter { order in
            let fate = step.fate(of: order)
            guard fate == .moves || fate == .shrinks, inventory.predates(order) else { return false }
            // Binding compares each number's carrier with the order's. Both states end within a minute.
            let isBusy = order.state == .placing || order.state == .moving
            if isBusy { isWaiting = true }
            return !isBusy
        }
    }

    private func move(orders: [PortRecord]) async throws {
        let step = inventory.step
        let whole = orders.filter { step.fate(of: $0) == .moves }
        let portIns = whole.filter { $0.gaining == scope.source }
        try await copy(Set(portIns.flatMap(\.routing.customers)).subtracting(copied.keys))
        var staying = try await pinLRNs(of: portIns)
        // The numbers come first, because they can be found only through an order that names the old carrier.
        staying += try await moveNumbers(in: portIns.filter { !staying.contains($0.id) })
        let moves = orders.filter { !staying.contains($0.id) }.map { [step = inventory.step] in
            Command<PortRecord>(key: RegisterKeys.key(portOrder: $0.id)) { current, _ in step.move(current) }
        }
        for next in try await write(moves) {
            if next.losing == scope.target { movedOrders.insert(next.id) }
            if whole.contains(where: { $0.id == next.id }), next.provenance.operation == .mergeCarriers {
                merger.moved[.portOrders] += 1
            }
        }
    }

    /// Returns the orders that have no room for their LRNs. Moving one would send its calls to another switch.
    private func pinLRNs(of orders: [PortRecord]) async throws -> [Identifier] {
        let pins = orders.compactMap(pinning)
        let pinned = Set(try await write(pins).map(\.id))
        return pins.compactMap { RegisterKeys.portOrder($0.key) }.filter { !pinned.contains($0) }
    }

    private func pinning(_ order: PortRecord) -> Command<PortRecord>? {
        let numbers = (order.numbers + order.failedNumbers).filter(scope.covers)
        let lrns = zip(numbers, inventory.routings(of: numbers)).reduce(into: [TelephoneNumber: TelephoneNumber]()) {
            $0[$1.0] = $1.1.pinnedLRN(ofPorting: $1.0, to: order.gaining)
        }
        guard !lrns.isEmpty else { return nil }
        let pin = Command<PortRecord>(key: RegisterKeys.key(portOrder: order.id)) {
            [step = inventory.step] current, _ in step.pin(lrns, in: current)
        }
        // The LRNs can use some of the room that a full order has left for later changes.
        let limit = PortRecord.byteLimit + (8 << 10)
        return pin.refusing { $1.refusalOfRouting(replacing: $0?.routing ?? .none, limit: limit) }
    }

    /// Keeps the buyer's own port-ins from inheriting the LRNs of the blocks that are about to move.
    ///
    /// An order in its last minute, or without room for more LRNs, can't be changed. The blocks then wait for it.
    func pinTargetPortIns() async throws {
        try await inventory.forTargetPortIns { _ = try await merge($0) }
        let open = RegistryIndex.portOrders(.gaining, isEnded: false, of: scope.target)
        let orders = try await inventory.orders(under: [open]).filter { $0.gaining == scope.target }
        for part in orders.chunks(ofCount: Self.ordersAtOnce) {
            if let id = try await pinLRNs(of: Array(part)).first {
                throw Setback.temporary("port order \(id.uuid) must complete or get an LRN first")
            }
        }
    }

    /// Makes the numbers in port-in orders name the receiving carrier, and returns the orders in which some don't yet.
    private func moveNumbers(in orders: [PortRecord]) async throws -> [Identifier] {
        let entries = orders.flatMap { order in
            (order.numbers + order.failedNumbers).map { (number: $0, order: order.id) }
        }
        var unfinished: [Identifier] = []
        for part in entries.chunks(ofCount: Records.batchSize) {
            // This node may not have heard yet that a number is in the order.
            let latest = try await PortOrderBook(records: records).latest(part.map(\.number))
            let listed = zip(part, latest).compactMap { $1?.port?.order == $0.order ? $1 : nil }
            let moved = Set(try await merge(listed, withOrders: true).map(\.number))
            unfinished += listed.filter { !moved.contains($0.number) }.compactMap { $0.port?.order }
        }
        return unfinished.uniqued(on: \.self)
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
