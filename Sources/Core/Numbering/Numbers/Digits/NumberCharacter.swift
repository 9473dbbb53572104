/// The meaning of a character in a typed or pasted telephone number, regardless of its script or source.
enum NumberCharacter {
    /// The equivalent ASCII letter, digit or punctuation mark.
    case plain(UInt8)
    /// An invisible character that is ignored.
    case nothing
    /// A character that is not allowed in a telephone number.
    case foreign

    init(_ scalar: Unicode.Scalar) {
        if scalar.isASCII {
            self = Self.ascii(UInt8(scalar.value))
        } else if let mark = Self.marks[scalar] {
            self = .plain(mark)
        } else {
            self = Self.other(scalar)
        }
    }

    private static func ascii(_ byte: UInt8) -> NumberCharacter {
        switch byte {
        case _ where FieldText.isDigit(byte) || FieldText.isLetter(byte): .plain(byte)
        case UInt8(ascii: "["), UInt8(ascii: "{"): .plain(UInt8(ascii: "("))
        case UInt8(ascii: "]"), UInt8(ascii: "}"): .plain(UInt8(ascii: ")"))
        case UInt8(ascii: "~"), UInt8(ascii: "_"): .plain(UInt8(ascii: "-"))
        case _ where " +-(),./:;=#*?".utf8.contains(byte): .plain(byte)
        default: .foreign
        }
    }

    private static func other(_ scalar: Unicode.Scalar) -> NumberCharacter {
        let properties = scalar.properties
        switch properties.generalCategory {
        case .decimalNumber:
            return properties.numericValue.map { .plain(0x30 + UInt8($0)) } ?? .foreign
        case .spaceSeparator:
            return .plain(UInt8(ascii: " "))
        case .dashPunctuation:
            return .plain(UInt8(ascii: "-"))
        case .format:
            // A right-to-left override would display a different number from the one that was entered.
            return scalar == "\u{202E}" ? .foreign : .nothing
        case .nonspacingMark, .enclosingMark:
            // These combining characters only make a digit display as an emoji, so ignore them.
            return scalar == "\u{20E3}" || ("\u{FE00}"..."\u{FE0F}").contains(scalar) ? .nothing : .foreign
        default:
            // Full-width letters and punctuation are in ASCII order.
            guard ("\u{FF01}"..."\u{FF5E}").contains(scalar) else {
                return .foreign
            }
            return ascii(UInt8(scalar.value - 0xFF01 + 0x21))
        }
    }

    /// Bullets, and characters that look like ASCII punctuation.
    private static let marks: [Unicode.Scalar: UInt8] = {
        var marks: [Unicode.Scalar: UInt8] = [:]
        let rows: [(UInt8, String)] = [
            (UInt8(ascii: " "), "\u{B7}\u{2022}\u{2023}\u{2027}\u{2219}\u{22C5}\u{25AA}\u{25CF}\u{25E6}\u{30FB}"),
            (UInt8(ascii: "-"), "\u{2043}\u{2053}\u{2212}\u{223C}\u{30FC}"),
            (UInt8(ascii: "/"), "\u{2044}\u{2215}"),
            (UInt8(ascii: "."), "\u{2024}"),
            (UInt8(ascii: "+"), "\u{207A}\u{FB29}"),
        ]
        for (byte, scalars) in rows {
            for scalar in scalars.unicodeScalars {
                marks[scalar] = byte
            }
        }
        return marks
    }()
}
