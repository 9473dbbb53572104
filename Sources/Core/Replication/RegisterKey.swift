/// Names one register: a letter for the kind of record, then its own key, for example `n12125550123`.
///
/// Printable ASCII, 1 to 255 bytes. Up to 15 bytes, which is nearly every number, lie in two machine words: a node
/// compares, hashes and copies each key dozens of times on the way to a decision.
public struct RegisterKey: Hashable, Comparable, Sendable, CustomStringConvertible {
    public static let longest = 255

    /// The first eight bytes, the first one highest; zero after the end.
    @usableFromInline let high: UInt64
    /// The next seven bytes, then how many there are in all, or `isLonger`.
    @usableFromInline let low: UInt64
    /// All bytes of a key that is longer than `inlineCount`.
    @usableFromInline let longer: [UInt8]?

    private static let inlineCount = 15
    @inlinable static var isLonger: UInt64 { 0xff }

    /// - Parameter text: Trusted, made by this program.
    public init(_ text: String) {
        guard let key = RegisterKey(checking: text) else {
            preconditionFailure("a register's key is 1 to 255 printable ASCII characters")
        }
        self = key
    }

    /// For keys that come from outside; `nil` unless it is 1 to 255 printable ASCII characters.
    public init?(checking text: String) {
        var text = text
        guard let key = text.withUTF8({ RegisterKey(checking: UnsafeRawBufferPointer($0)) }) else { return nil }
        self = key
    }

    /// The same, from a row or a message.
    public init?(checking bytes: UnsafeRawBufferPointer) {
        guard (1...RegisterKey.longest).contains(bytes.count) else { return nil }
        guard bytes.allSatisfy({ $0 &- 0x21 <= 0x7e - 0x21 }) else { return nil }
        let high = RegisterKey.word(of: bytes, from: 0)
        let low = RegisterKey.word(of: bytes, from: 8) & ~0xff
        let isInline = bytes.count <= RegisterKey.inlineCount
        self.high = high
        self.low = low | (isInline ? UInt64(bytes.count) : RegisterKey.isLonger)
        longer = isInline ? nil : [UInt8](bytes)
    }

    /// Eight bytes, the first one highest; zero after the end.
    private static func word(of bytes: UnsafeRawBufferPointer, from start: Int) -> UInt64 {
        guard bytes.count >= 8 else {
            return start > 0 ? 0 : bytes.reduce(0) { $0 << 8 | UInt64($1) } << (64 - 8 * bytes.count)
        }
        let offset = min(start, bytes.count - 8)
        return UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)) << (8 * (start - offset))
    }

    private init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
        longer = nil
    }

    /// How many bytes it has.
    @inlinable public var count: Int { isInline ? Int(low & 0xff) : longer?.count ?? 0 }

    /// Whether its two words are all of it.
    @inlinable var isInline: Bool { low & 0xff != RegisterKey.isLonger }

    /// The letter of its kind.
    public var kind: Character { Character(Unicode.Scalar(kindByte)) }

    /// The same as a byte, where characters would take time.
    @inlinable package var kindByte: UInt8 { UInt8(truncatingIfNeeded: high >> 56) }

    /// Lends its bytes.
    @inlinable
    public func withBytes<Result>(_ body: (UnsafeRawBufferPointer) throws -> Result) rethrows -> Result {
        if let longer { return try longer.withUnsafeBytes(body) }
        let count = count
        return try withUnsafeBytes(of: (high.bigEndian, low.bigEndian)) { bytes in
            try body(UnsafeRawBufferPointer(rebasing: bytes[..<count]))
        }
    }

    /// Its bytes.
    public var bytes: [UInt8] { withBytes { [UInt8]($0) } }

    public var text: String { withBytes { String(decoding: $0, as: UTF8.self) } }

    public var description: String { text }

    // MARK: - Order

    @inlinable
    public static func == (left: RegisterKey, right: RegisterKey) -> Bool {
        left.high == right.high && left.low == right.low && (left.isInline || left.longer == right.longer)
    }

    public func hash(into hasher: inout Hasher) {
        hasher.combine(high)
        hasher.combine(low)
        if let longer { hasher.combine(longer) }
    }

    /// A number that differs between keys, for tables of our own: quicker than `hash(into:)`, and as even with a seed that
    /// is not known outside.
    func hash(seed: UInt64) -> UInt64 {
        // The middle of a full product depends on all bits of both factors. Multipliers: the golden ratio and the square
        // root of three, to 64 bits.
        let product = (high ^ seed).multipliedFullWidth(by: (low ^ seed.byteSwapped) &* 0x9e37_79b9_7f4a_7c15 | 1)
        let mixed = (product.high ^ product.low).multipliedFullWidth(by: 0xbb67_ae85_84ca_a73b)
        guard let longer else { return mixed.high ^ mixed.low }
        return longer.reduce(mixed.high ^ mixed.low) { ($0 ^ UInt64($1)) &* 0x0000_0100_0000_01b3 }
    }

    /// The same, but up to eight keys that differ in their last character alone get numbers in a row: an order's numbers then
    /// share a line of the processor's cache.
    func neighbourlyHash(seed: UInt64) -> UInt64 {
        guard isInline, count > 8 else { return hash(seed: seed) }
        let shift = UInt64(128 - 8 * count)
        return RegisterKey(high: high, low: low & ~(7 << shift)).hash(seed: seed) &+ (low >> shift & 7)
    }

    /// The order of the bytes, which is the order of the store.
    @inlinable
    public static func < (left: RegisterKey, right: RegisterKey) -> Bool {
        if left.high != right.high { return left.high < right.high }
        // Bytes are never zero, so a key sorts after its own beginning, as the count behind it says once more.
        if left.isInline, right.isInline { return left.low < right.low }
        return left.bytes.lexicographicallyPrecedes(right.bytes)
    }

    // MARK: - Its end

    /// The key that goes on with these bytes, at most eight, given as one number.
    func appending(_ tail: UInt64, length: Int) -> RegisterKey {
        let count = count + length
        guard longer == nil, count <= RegisterKey.inlineCount else {
            let end = (0..<length).reversed().map { UInt8(truncatingIfNeeded: tail >> UInt64(8 * $0)) }
            return RegisterKey(String(decoding: bytes + end, as: UTF8.self))
        }
        let begin = (UInt128(high) << 64 | UInt128(low)) & ~0xff
        let word = begin | UInt128(tail) << UInt128(128 - 8 * count) | UInt128(count)
        return RegisterKey(high: UInt64(word >> 64), low: UInt64(truncatingIfNeeded: word))
    }

    /// Its last bytes, at most eight, as one number, and the key without them; `nil` if nothing would be left.
    func split(last length: Int) -> (rest: RegisterKey, tail: UInt64)? {
        guard count > length else { return nil }
        let mask = UInt64.max >> UInt64(64 - 8 * length)
        if let longer {
            let rest = longer.withUnsafeBytes { RegisterKey(checking: .init(rebasing: $0.dropLast(length))) }
            return rest.map { ($0, longer.suffix(length).reduce(0) { $0 << 8 | UInt64($1) }) }
        }
        let word = UInt128(high) << 64 | UInt128(low)
        let shift = UInt128(128 - 8 * count)
        let cut = shift + UInt128(8 * length)
        let kept = ((word >> cut) << cut) | UInt128(count - length)
        let rest = RegisterKey(high: UInt64(kept >> 64), low: UInt64(truncatingIfNeeded: kept))
        return (rest, UInt64(truncatingIfNeeded: word >> shift) & mask)
    }
}
