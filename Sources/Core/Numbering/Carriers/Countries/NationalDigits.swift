/// The digits of a number after its country code.
struct NationalDigits {
    /// Four bits for each digit, with the first digit in the lowest bits.
    private var packed: UInt64 = 0
    private(set) var count = 0

    static let maximumCount = TelephoneNumber.maximumDigitCount - 1

    init(_ number: TelephoneNumber, countryCode: UInt16) {
        var rest = number.value
        while rest > countryCode {
            packed = packed << 4 | rest % 10
            rest /= 10
            count += 1
        }
    }

    subscript(index: Int) -> UInt8 { UInt8(packed &>> UInt64(4 * index) & 15) }
}

extension [DigitPlace] {
    /// Parses a numbering plan's pattern, such as `20 7946 0`, `XXX555` or `88[0-79]`.
    init?(pattern: some StringProtocol) {
        self = []
        var rest = [UInt8](pattern.utf8).filter { $0 != UInt8(ascii: " ") }[...]
        while let byte = rest.popFirst() {
            switch byte {
            case 0x30...0x39: append(DigitPlace(byte - 0x30))
            case UInt8(ascii: "X"), UInt8(ascii: "x"): append(.any)
            case UInt8(ascii: "["):
                guard let end = rest.firstIndex(of: UInt8(ascii: "]")), let place = Self.choice(rest[..<end]) else {
                    return nil
                }
                append(place)
                rest = rest[(end + 1)...]
            default: return nil
            }
        }
        guard (1...NationalDigits.maximumCount).contains(count) else { return nil }
    }

    private static func choice(_ text: ArraySlice<UInt8>) -> DigitPlace? {
        var (rest, places) = (text, [DigitPlace]())
        while let first = rest.popFirst() {
            var last = first
            if rest.first == UInt8(ascii: "-") { (last, rest) = (rest.dropFirst().first ?? 0, rest.dropFirst(2)) }
            guard FieldText.isDigit(first), FieldText.isDigit(last), first <= last else { return nil }
            places += (first...last).map { DigitPlace($0 - 0x30) }
        }
        return places.first.map { places.reduce($0) { $0.union($1) } }
    }
}
