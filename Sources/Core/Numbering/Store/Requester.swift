/// The party that an idempotency key belongs to: a carrier, a customer, a subscriber or one administrator.
///
/// All API keys and accounts of one carrier count as one requester. All users of one customer also count as one
/// requester.
package struct Requester: Hashable, Sendable {
    /// A carrier's packed OCN, or, for any other party, a hash whose top bit is set.
    package let value: UInt64

    /// A placeholder that matches every requester. This placeholder is used for requests stored by earlier releases,
    /// which did not record the requester.
    package static let unknown = Requester(value: 0)
    /// A placeholder that matches no caller. This placeholder marks the requests of a number's former subscriber, who
    /// would otherwise have the same identity as the new subscriber.
    static let former = Requester(value: 1)

    package init(value: UInt64) {
        self.value = value
    }

    package init(_ caller: Caller) {
        if let carrier = caller.carrier {
            value = UInt64(carrier.packed)
            return
        }
        // Use 64-bit FNV-1a, which gives the same hash on every node.
        var hash: UInt64 = 0xCBF2_9CE4_8422_2325
        var principal = caller.principal
        principal.withUTF8 { for byte in $0 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 } }
        value = hash | 1 << 63
    }

    func matches(_ other: Requester) -> Bool {
        self == other || self == .unknown || other == .unknown
    }
}
