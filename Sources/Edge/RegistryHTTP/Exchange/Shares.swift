import Numbering

/// Shares a limited number of slots among carriers.
///
/// A carrier gets another slot only if the number of slots that it holds is less than the number of free slots. One
/// carrier can therefore take half of the slots, and a second carrier can take half of the remainder. The last free
/// slot goes only to a carrier that holds no slots.
///
/// Source: Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet switches", 1998.
struct Shares {
    /// The party that a slot is counted against. Creating more API keys or accounts does not give a party more slots.
    enum Owner: Hashable {
        case carrier(OCN)
        /// All customers and subscribers of a carrier. They are counted separately from the carrier, so that they
        /// cannot use up its slots.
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

    /// The number of slots in use.
    private(set) var count = 0
    private var held: [Owner: Int] = [:]

    /// Takes slots, unless the owner has already used its share of the `limit` slots. They may exceed the share, so that
    /// small requests can't starve a large one.
    mutating func take(_ slots: Int = 1, for owner: Owner, limit: Int) -> Bool {
        guard held[owner, default: 0] < limit - count else { return false }
        held[owner, default: 0] += slots
        count += slots
        return true
    }

    mutating func release(_ slots: Int = 1, for owner: Owner) {
        held[owner] = held[owner].flatMap { $0 > slots ? $0 - slots : nil }
        count -= slots
    }
}
