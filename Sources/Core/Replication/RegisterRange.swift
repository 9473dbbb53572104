/// The 10,000 registers whose keys differ in their last four digits only: the numbers of one office code, or the
/// thousands-blocks of one area code. Behind those come the area code's 1,000 whole codes.
///
/// One promise can stand for all of them (`docs/PROTOCOL.md`, prefix promises).
public struct RegisterRange: Hashable, Sendable, CustomStringConvertible {
    /// How many registers have four digits as their place.
    public static let size = 10_000
    /// The places of whole codes, in the order of their three digits.
    public static let wholeCodes = size..<size + 1_000

    /// What their keys begin with.
    public let prefix: RegisterKey

    fileprivate init(prefix: RegisterKey) {
        self.prefix = prefix
    }

    /// For ranges that come from outside; `nil` unless keys can begin with it.
    public init?(checking prefix: RegisterKey) {
        guard let kind = RangedKind(rawValue: prefix.kindByte), prefix.count >= kind.shortestPrefix else { return nil }
        self.prefix = prefix
    }

    public var description: String { "\(prefix)****" }

    /// Whether it is an area code's.
    public var hasWholeCodes: Bool { kind == .block && prefix.count == RangedKind.wholeCodeLength - 3 }

    /// The places of all its registers.
    public var places: Range<Int> { 0..<(hasWholeCodes ? Self.wholeCodes.upperBound : Self.size) }

    /// The register at one of its places.
    public func key(at index: Int) -> RegisterKey {
        precondition(places.contains(index), "a range has no such register")
        let isWholeCode = Self.wholeCodes.contains(index)
        let code = isWholeCode ? index - Self.size : index / 10
        let three = UInt64(code / 100) << 16 | UInt64(code / 10 % 10) << 8 | UInt64(code % 10) | 0x30_3030
        guard !isWholeCode else { return prefix.appending(three, length: 3) }
        let tail = (kind == .block ? three << 8 | RangedKind.hyphen : three) << 8 | UInt64(0x30 + index % 10)
        return prefix.appending(tail, length: kind.suffix)
    }

    private var kind: RangedKind { prefix.isNumber ? .number : .block }
}

/// Where in a range a register stands.
public struct RegisterPlace: Hashable, Sendable {
    public let range: RegisterRange
    /// Its last four digits, or one of `RegisterRange.wholeCodes`.
    public let index: Int

    public var isWholeCode: Bool { index >= RegisterRange.size }

    /// Where it stands in the order of the keys, in which a whole code comes just before its thousands-blocks.
    public var rank: Int { isWholeCode ? (index - RegisterRange.size) * 10 : index }
}

/// The kinds of registers that lie in ranges, because they come by the thousand.
private enum RangedKind: UInt8 {
    /// Telephone numbers: `n1212555` and four digits.
    case number = 0x6e
    /// Thousands-blocks: `b1212`, three digits, a hyphen and a digit. Whole codes end before the hyphen.
    case block = 0x62

    static let hyphen: UInt64 = 0x2d
    static let wholeCodeLength = 8

    /// How many bytes of a key tell its place.
    var suffix: Int { self == .number ? 4 : 5 }

    var shortestPrefix: Int { 8 - suffix }
}

extension RegisterKey {
    /// Its place in its range; `nil` if it lies in none.
    public var place: RegisterPlace? {
        guard let kind = RangedKind(rawValue: kindByte), count >= kind.shortestPrefix + kind.suffix,
            let (prefix, tail) = split(last: kind.suffix)
        else { return nil }
        var digits = UInt32(truncatingIfNeeded: tail)
        if kind == .block {
            guard tail >> 8 & 0xff == RangedKind.hyphen else { return placeOfWholeCode }
            digits = UInt32(truncatingIfNeeded: tail >> 16) << 8 | digits & 0xff
        }
        return RegisterKey.decimal(digits).map { RegisterPlace(range: RegisterRange(prefix: prefix), index: $0) }
    }

    private var placeOfWholeCode: RegisterPlace? {
        guard count == RangedKind.wholeCodeLength, let (prefix, tail) = split(last: 3),
            let code = RegisterKey.decimal(0x3000_0000 | UInt32(tail))
        else { return nil }
        return RegisterPlace(range: RegisterRange(prefix: prefix), index: RegisterRange.size + code)
    }

    /// Whether it is a telephone number's.
    var isNumber: Bool { kindByte == RangedKind.number.rawValue }

    /// The number that four characters stand for; `nil` where these are no digits.
    private static func decimal(_ text: UInt32) -> Int? {
        // 0x30 to 0x39 in each byte.
        let digits = text &- 0x3030_3030
        guard text & 0xf0f0_f0f0 == 0x3030_3030, (digits &+ 0x0606_0606) & 0xf0f0_f0f0 == 0 else { return nil }
        let (thousands, hundreds) = (Int(digits >> 24), Int(digits >> 16 & 0xff))
        return thousands * 1000 + hundreds * 100 + Int(digits >> 8 & 0xff) * 10 + Int(digits & 0xff)
    }
}
