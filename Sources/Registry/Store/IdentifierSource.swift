import Numbering

/// Generates identifiers, salts and secrets from an injected source of random bits.
public struct IdentifierSource: Sendable {
    /// Returns 64 unpredictable bits.
    private let random: @Sendable () -> UInt64

    /// - Parameter random: Returns 64 unpredictable bits. Tests pass a seeded generator.
    public init(random: @escaping @Sendable () -> UInt64) {
        self.random = random
    }

    /// The operating system's generator.
    public static let system: IdentifierSource = {
        let pool = EntropyPool()
        return IdentifierSource { pool.next() }
    }()

    /// Generates a record ID, which is a version 7 UUID and therefore sorts by time.
    ///
    /// Source: RFC 9562, section 5.7.
    public func recordID(at time: Timestamp) -> Identifier {
        Identifier(
            high: time.millisecondsSinceEpoch << 16 | 0x7000 | random() & 0x0FFF,
            low: random() & 0x3FFF_FFFF_FFFF_FFFF | 0x8000_0000_0000_0000
        )
    }

    /// Returns a holder's GUSI: 128 random bits that reveal nothing about the holder.
    public func gusi() -> Identifier {
        Identifier(high: random(), low: random())
    }

    /// Generates a request ID for a client that did not provide one.
    public func requestID() -> RequestID {
        guard let id = RequestID(gusi().uuid) else {
            preconditionFailure("a UUID has 36 printable characters")
        }
        return id
    }

    /// Generates random bytes, for example for a salt.
    public func bytes(_ count: Int) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(count + 8)
        while bytes.count < count {
            withUnsafeBytes(of: random()) { bytes.append(contentsOf: $0) }
        }
        return Array(bytes.prefix(count))
    }
}
