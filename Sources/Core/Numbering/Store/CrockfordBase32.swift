/// Crockford's base 32 alphabet. The alphabet omits I, L, O and U so that codes are easy to read aloud and type.
///
/// Source: Crockford, "Base 32".
package enum CrockfordBase32 {
    /// The 32 digits in ASCII, indexed by value.
    package static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ".utf8)
    private static let values: [UInt8?] = (0...255).map { alphabet.firstIndex(of: $0).map(UInt8.init) }

    /// Returns a digit's value, 0 to 31, ignoring case. Returns `nil` for any other byte.
    package static func value(of byte: UInt8) -> UInt8? {
        values[Int(FieldText.isSmall(byte) ? byte - 0x20 : byte)]
    }

    /// Normalizes typed or pasted digits: converts to uppercase, reads O as 0 and I and L as 1, and removes spaces,
    /// hyphens and invisible characters. Returns `nil` if the text contains any other character.
    package static func normalized(_ text: some StringProtocol) -> String? {
        var digits: [UInt8] = []
        for scalar in text.unicodeScalars where !scalar.properties.isWhitespace {
            guard case .plain(let byte) = NumberCharacter(scalar) else {
                guard case .nothing = NumberCharacter(scalar) else {
                    return nil
                }
                continue
            }
            let capital = FieldText.isSmall(byte) ? byte - 0x20 : byte
            switch capital {
            case UInt8(ascii: "-"): break
            case UInt8(ascii: "O"): digits.append(UInt8(ascii: "0"))
            case UInt8(ascii: "I"), UInt8(ascii: "L"): digits.append(UInt8(ascii: "1"))
            default:
                guard alphabet.contains(capital) else {
                    return nil
                }
                digits.append(capital)
            }
        }
        return String(decoding: digits, as: UTF8.self)
    }
}
