import Numbering
import Synchronization

/// A kind of response that is written while it is read. Each kind has its own limit. The raw values are labels of a metric.
package enum StreamKind: String, CaseIterable, Sendable {
    case events
    case livePages = "live_pages"
    case exports
    case snapshots
}

/// Limits the streams and downloads of a node, and shares them among carriers.
///
/// A carrier gets another slot only while it holds fewer than are free. So one carrier can take half of the slots, the
/// next half of the rest, and the last slot goes only to a carrier that has none. No download is ever cut off to make room.
///
/// Source: Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet switches", 1998.
package final class StreamSlots: Sendable {
    /// Whose share a slot comes from. More keys or accounts don't make a share larger.
    fileprivate enum Owner: Hashable {
        case carrier(OCN)
        /// All customers and subscribers of a carrier, who must not be able to use up the carrier's own share.
        case servedBy(OCN?)
        case role(Role)
        case anonymous

        init(_ caller: Caller?) {
            guard let caller else {
                self = .anonymous
                return
            }
            self =
                caller.carrier.map(Owner.carrier) ?? (caller.role.isServed ? .servedBy(caller.ocn) : .role(caller.role))
        }
    }

    private struct Pool {
        var held: [Owner: Int] = [:]
        var open = 0
        var refused = 0
    }

    /// One stream's slot. It becomes free when this object is released.
    package final class Slot: Sendable {
        private let slots: StreamSlots
        private let kind: StreamKind
        private let owner: Owner

        fileprivate init(_ slots: StreamSlots, _ kind: StreamKind, _ owner: Owner) {
            self.slots = slots
            self.kind = kind
            self.owner = owner
        }

        deinit { slots.release(kind, owner) }
    }

    private let pools = Mutex<[StreamKind: Pool]>([:])

    package init() {}

    /// Returns `nil` when the caller's share of `limit` is used up.
    package func take(_ kind: StreamKind, for caller: Caller?, limit: Int) -> Slot? {
        let owner = Owner(caller)
        return update(kind) { pool in
            guard pool.held[owner, default: 0] < limit - pool.open else {
                pool.refused += 1
                return nil
            }
            pool.held[owner, default: 0] += 1
            pool.open += 1
            return Slot(self, kind, owner)
        }
    }

    package func statistics(of kind: StreamKind) -> (open: Int, refused: Int) {
        update(kind) { ($0.open, $0.refused) }
    }

    private func release(_ kind: StreamKind, _ owner: Owner) {
        update(kind) { pool in
            pool.held[owner] = pool.held[owner].flatMap { $0 > 1 ? $0 - 1 : nil }
            pool.open -= 1
        }
    }

    private func update<Result: Sendable>(_ kind: StreamKind, _ change: (inout Pool) -> Result) -> Result {
        pools.withLock { change(&$0[kind, default: Pool()]) }
    }
}
