import Numbering
import Wire

/// What became of the numbers that failed in a port order.
public struct PortOrderCorrections: Sendable {
    /// The orders that correct the order, oldest first.
    package fileprivate(set) var orders: [PortRecord]
    /// The failed numbers that none of those orders has requested again and that the gaining carrier did not get in
    /// another way, such as a merger, in ascending order.
    public let uncorrected: [TelephoneNumber]

    /// The maximum number of corrections that are read for one order.
    private static let limit = 100

    init(of order: PortRecord, except ignored: Identifier? = nil, in view: any LocalView) {
        let prefix = RegistryIndex.corrections(of: order.id)
        let rows = view.index(prefix: prefix, from: prefix)
        var ids: [Identifier] = []
        while let row = rows.row, ids.count < Self.limit {
            let id = Identifier(base32: String(decoding: row.dropFirst(prefix.count), as: UTF8.self))
            if let id, id != ignored { ids.append(id) }
            rows.next()
        }
        orders = ids.compactMap { view.record(RegisterKeys.key(portOrder: $0)) as PortRecord? }
            .sorted { $0.placedAt < $1.placedAt }
        uncorrected = order.uncorrectedNumbers(after: orders).filter { number in
            (view.record(RegisterKeys.key(number)) as NumberRecord?)?.ocn != order.gaining
        }
    }
}

extension PortOrders {
    /// Returns the corrections of an order from the local replica. The caller must have read the order with `show`.
    package func corrections(of order: PortRecord, caller: Caller) async -> PortOrderCorrections {
        var corrections = await records.registers.reading { PortOrderCorrections(of: order, in: $0) }
        // A correction of 0.6.0 can have another losing carrier, which the first one must not learn about.
        corrections.orders = corrections.orders.filter { mayRead($0, caller) }.map { $0.visible(to: caller) }
        return corrections
    }
}
