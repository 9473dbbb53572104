/// A 128-bit identifier made by whoever proposes a record: a record's `id` (UUIDv7) or a holder's GUSI.
///
/// The core has no randomness of its own, so identifiers come in as arguments.
public struct Identifier: Hashable, Sendable {
    /// The first eight bytes of the identifier, big-endian.
    public let high: UInt64
    /// The last eight bytes of the identifier, big-endian.
    public let low: UInt64

    public init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// The form of a UUID in lower case, as `"0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10"`: how an `id` is written.
    public var uuid: String {
        String(unsafeUninitializedCapacity: 36) { text in
            var position = 128
            for index in 0..<36 {
                guard index != 8, index != 13, index != 18, index != 23 else {
                    text[index] = 0x2D
                    continue
                }
                position -= 4
                let digit = UInt8(bits(at: position, count: 4))
                text[index] = digit < 10 ? 0x30 + digit : 0x57 + digit
            }
            return 36
        }
    }

    /// Reads what `uuid` writes, in capital letters too; `nil` for any other text.
    public init?(uuid text: some StringProtocol) {
        let groups = text.split(separator: "-", omittingEmptySubsequences: false)
        let digits = groups.joined()
        guard groups.map(\.utf8.count) == [8, 4, 4, 4, 12],
            digits.utf8.allSatisfy({ FieldText.isDigit($0) || FieldText.isLetter($0) }),
            let high = UInt64(digits.prefix(16), radix: 16), let low = UInt64(digits.suffix(16), radix: 16)
        else {
            return nil
        }
        self.init(high: high, low: low)
    }

    /// 26 characters of Crockford's base 32, as `"01J9Z6K3TQ8W4M7V2C5XB0RN1E"`: how a GUSI is written.
    ///
    /// Source: Crockford, "Base 32": no I, L, O and U, so that it can be read aloud.
    public var base32: String {
        let alphabet = CrockfordBase32.alphabet
        return String(unsafeUninitializedCapacity: 26) { text in
            for index in 0..<26 { text[index] = alphabet[Int(bits(at: 125 - 5 * index, count: 5))] }
            return 26
        }
    }

    /// Reads what `base32` writes, in small letters too; `nil` for any other text.
    public init?(base32 text: some StringProtocol) {
        guard text.utf8.count == 26 else {
            return nil
        }
        var high: UInt64 = 0
        var low: UInt64 = 0
        for byte in text.utf8 {
            // The highest two of the 130 bits have no place here.
            guard let digit = CrockfordBase32.value(of: byte), high >> 59 == 0 else {
                return nil
            }
            high = high << 5 | low >> 59
            low = low << 5 | UInt64(digit)
        }
        self.init(high: high, low: low)
    }

    /// `count` bits of which the lowest is bit `position` of 128; bits above 127 read as 0.
    private func bits(at position: Int, count: Int) -> UInt64 {
        let shifted = position >= 64 ? high >> UInt64(position - 64) : low >> UInt64(position)
        let spill = position < 64 && position > 0 ? high << UInt64(64 - position) : 0
        return (shifted | spill) & ((1 << UInt64(count)) - 1)
    }
}
