/// Converts between a lowercase UUID, such as `0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10`, and its 16 bytes.
///
/// Most request IDs are UUIDs, and as text they would make up most of a small record.
enum UUIDText {
    /// Parses a lowercase UUID. Returns `nil` for any other text, including an uppercase UUID, so that every text
    /// survives a round trip unchanged.
    static func bytes(_ text: String) -> (high: UInt64, low: UInt64)? {
        guard text.utf8.count == 36 else { return nil }
        var text = text
        return text.withUTF8(bytes)
    }

    private static func bytes(_ text: UnsafeBufferPointer<UInt8>) -> (high: UInt64, low: UInt64)? {
        var high: UInt64 = 0
        var low: UInt64 = 0
        for (index, byte) in text.enumerated() {
            if index == 8 || index == 13 || index == 18 || index == 23 {
                guard byte == 0x2d else { return nil }
            } else {
                guard let digit = value(byte) else { return nil }
                high = high << 4 | low >> 60
                low = low << 4 | digit
            }
        }
        return (high, low)
    }

    private static func value(_ byte: UInt8) -> UInt64? {
        switch byte {
        case 0x30...0x39: UInt64(byte - 0x30)
        case 0x61...0x66: UInt64(byte - 0x57)
        default: nil
        }
    }
}
