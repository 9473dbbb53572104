import Algorithms

/// Encodes bytes as lowercase hexadecimal, two digits per byte.
package enum Hexadecimal {
    package static func encode(_ bytes: some Sequence<UInt8>) -> String {
        var text: [UInt8] = []
        text.reserveCapacity(bytes.underestimatedCount * 2)
        for byte in bytes {
            text.append(digit(byte >> 4))
            text.append(digit(byte & 15))
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// Encodes an integer with leading zeros, so that every value of its type has the same length.
    package static func padded(_ value: some FixedWidthInteger & UnsignedInteger) -> String {
        withUnsafeBytes(of: value.bigEndian) { encode($0) }
    }

    /// Decodes hexadecimal text. Returns `nil` unless it consists of an even number of hexadecimal digits.
    package static func decode(_ text: some StringProtocol) -> [UInt8]? {
        let digits: [UInt8] = text.utf8.compactMap(value(of:))
        guard digits.count == text.utf8.count, digits.count.isMultiple(of: 2) else { return nil }
        return digits.chunks(ofCount: 2).map { $0.reduce(0) { $0 << 4 | $1 } }
    }

    /// Returns the digit for a value from 0 to 15.
    static func digit(_ value: UInt8) -> UInt8 {
        value < 10 ? UInt8(ascii: "0") + value : UInt8(ascii: "a") + value - 10
    }

    /// Returns the value of a digit in either case.
    static func value(of character: UInt8) -> UInt8? {
        switch character {
        case 0x30...0x39: character - 0x30
        case 0x61...0x66: character - 0x61 + 10
        case 0x41...0x46: character - 0x41 + 10
        default: nil
        }
    }
}
