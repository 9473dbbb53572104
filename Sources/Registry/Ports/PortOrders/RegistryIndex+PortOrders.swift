import Numbering

/// Index rows for port orders.
///
/// Phases are encoded as for ports, and open orders are sorted by due date.
extension RegistryIndex {
    private static let idLength = 26
    /// How many milliseconds other nodes wait for the node that placed a port order to bind the order's numbers.
    private static let placingTime: Int64 = 30_000

    static func portOrderRows(of order: PortRecord) -> [[UInt8]] {
        let id = Array(order.id.base32.utf8)
        let isEnded = !order.state.isOpen
        let time = isEnded ? newestFirst(order.changedAt) : text(of: order.dueAt.millisecondsSinceEpoch)
        var rows = [
            portOrders(.gaining, isEnded: isEnded, of: order.gaining) + time + id,
            portOrders(.losing, isEnded: isEnded, of: order.losing) + time + id,
        ]
        // A verdict is due at the response deadline, although the order itself then waits.
        if let next = nextStep(of: order).map({ order.state == .requested ? min($0, order.respondBy) : $0 }) {
            rows.append(duePortOrders + text(of: next.millisecondsSinceEpoch) + id)
        }
        return rows + failureRows(of: order) + routingRows(of: order)
    }

    /// Returns the row prefix for one carrier's port orders, or for all carriers' port orders.
    static func portOrders(_ side: PortSide, isEnded: Bool, of ocn: OCN?) -> [UInt8] {
        let letters = [side == .gaining ? UInt8(ascii: "g") : UInt8(ascii: "l"), UInt8(ascii: isEnded ? "e" : "o")]
        return IndexPrefix.portOrder.bytes + letters + (ocn.map { Array($0.description.utf8) } ?? [])
    }

    /// The row prefix for port orders with scheduled work.
    static let duePortOrders = IndexPrefix.duePortOrder.bytes

    /// Returns the upper bound for rows of port orders with work due by the given time.
    static func duePortOrders(through time: Timestamp) -> [UInt8] {
        duePortOrders + text(of: time.millisecondsSinceEpoch) + [UInt8(ascii: "~")]
    }

    /// Returns the ID of the port order in a row.
    static func portOrder(of row: [UInt8]) -> Identifier? {
        let prefix = IndexPrefix(of: row)
        guard prefix == .portOrder || prefix == .duePortOrder, row.count > idLength else { return nil }
        return Identifier(base32: String(decoding: row.suffix(idLength), as: UTF8.self))
    }

    /// Returns when an order next needs background work, or `nil` if it never will.
    static func nextStep(of order: PortRecord) -> Timestamp? {
        var times = [order.nextEventAt]
        if order.state == .placing { times.append(order.placedAt.adding(milliseconds: placingTime)) }
        if order.hasLooseEnds { times.append(order.state == .moving ? order.dueAt : order.changedAt) }
        return times.compactMap(\.self).min()
    }
}
