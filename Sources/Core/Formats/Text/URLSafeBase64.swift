/// The base64url encoding, which uses `-` and `_`, without padding. Source: RFC 4648, section 5.
package enum URLSafeBase64 {
    package static func encode(_ bytes: some Sequence<UInt8>) -> String {
        String(decoding: utf8(encoding: Array(bytes)), as: UTF8.self)
    }

    package static func utf8(encoding bytes: [UInt8]) -> [UInt8] {
        let letters = letters
        var text: [UInt8] = []
        text.reserveCapacity(bytes.count * 4 / 3 + 1)
        // The low `count` bits of `bits` have not been encoded yet.
        var bits: UInt32 = 0
        var count: UInt32 = 0
        for byte in bytes {
            bits = bits << 8 | UInt32(byte)
            count += 8
            while count >= 6 {
                count -= 6
                text.append(letters[Int(bits >> count & 63)])
            }
        }
        if count > 0 { text.append(letters[Int(bits << (6 - count) & 63)]) }
        return text
    }

    /// Decodes base64url text. Returns `nil` if it is invalid or padded.
    package static func decode(_ text: some StringProtocol) -> [UInt8]? { decode(utf8: ArraySlice(text.utf8)) }

    package static func decode(utf8 text: ArraySlice<UInt8>) -> [UInt8]? {
        let values = values
        var bytes: [UInt8] = []
        bytes.reserveCapacity(text.count * 3 / 4)
        var bits: UInt32 = 0
        var count: UInt32 = 0
        for letter in text {
            guard let value = values[Int(letter)] else { return nil }
            bits = bits << 6 | UInt32(value)
            count += 6
            guard count >= 8 else { continue }
            count -= 8
            bytes.append(UInt8(truncatingIfNeeded: bits >> count))
        }
        // Reject a leftover character that cannot form a byte, and nonzero trailing bits.
        return count < 6 && bits & (1 << count - 1) == 0 ? bytes : nil
    }

    private static let values: [UInt8?] = {
        var values = [UInt8?](repeating: nil, count: 256)
        for (value, letter) in letters.enumerated() { values[Int(letter)] = UInt8(value) }
        return values
    }()

    private static let letters = [UInt8]("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
}
