import Numbering
import Synchronization

/// A cache of recently read port orders, so that looking up an order's numbers (up to 20,000) does not read the whole
/// order once per number.
///
/// An order stops changing a minute before its due date, so the cache never delays a port.
final class KnownPortOrders: Sendable {
    private struct Entry {
        let order: PortRecord?
        let moment: ContinuousClock.Instant
    }

    private static let lifetime = Duration.seconds(1)
    private static let limit = 64

    private let entries = Mutex<[Identifier: Entry]>([:])

    /// Returns a cached order, or loads it with `read`, which returns `nil` if the order is not in the local store.
    func order(_ id: Identifier, _ read: () -> PortRecord?) -> PortRecord? {
        let now = ContinuousClock.now
        if let known = entries.withLock({ $0[id] }),
            known.order?.state == .moving || now < known.moment + Self.lifetime
        {
            return known.order
        }
        let order = read()
        entries.withLock { entries in
            if entries.count >= Self.limit { entries = [:] }
            entries[id] = Entry(order: order, moment: now)
        }
        return order
    }
}
