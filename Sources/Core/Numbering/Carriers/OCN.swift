/// An Operating Company Number: the 4-character code of the company responsible for a number, such as `9104` or `073H`.
///
/// NECA assigns OCNs. An OCN contains only digits and uppercase letters, and OCNs sort in the same order as their text.
/// A value of this type is not necessarily in the OCN table.
public struct OCN: Hashable, Sendable {
    /// The four ASCII characters, the first in the most significant byte.
    public let packed: UInt32

    /// Returns `nil` unless `text` is four characters from `0`-`9` and `A`-`Z`.
    public init?(_ text: some StringProtocol) {
        var packed: UInt32 = 0
        var count = 0
        for byte in text.utf8 {
            guard count < 4, Self.isPermitted(byte) else {
                return nil
            }
            packed = packed << 8 | UInt32(byte)
            count += 1
        }
        guard count == 4 else {
            return nil
        }
        self.packed = packed
    }

    /// Parses an OCN as typed or exported, after normalizing it with `FieldText.code`.
    public init?(written text: some StringProtocol) {
        // Convert to `String` first. Reading the bytes of a generic `StringProtocol` value costs a runtime call per
        // byte, and this code runs for every row of an imported list.
        let text = String(text)
        guard let ocn = OCN(text) ?? OCN(FieldText.code(text)) else {
            return nil
        }
        self = ocn
    }

    /// Creates an OCN from its packed form. Returns `nil` unless every byte is a permitted character.
    public init?(packed: UInt32) {
        for shift in [24, 16, 8, 0] as [UInt32] where !Self.isPermitted(UInt8(truncatingIfNeeded: packed >> shift)) {
            return nil
        }
        self.packed = packed
    }

    /// Whether the code identifies a single company that can hold numbers.
    ///
    /// NANPA's data uses `0000` (unknown), `NONE` and `MULT` (multiple holders) as placeholders.
    package var isAllocatable: Bool {
        // The three placeholder codes in packed form.
        packed != 0x3030_3030 && packed != 0x4E4F_4E45 && packed != 0x4D55_4C54
    }

    private static func isPermitted(_ byte: UInt8) -> Bool {
        FieldText.isDigit(byte) || FieldText.isCapital(byte)
    }
}

extension OCN: Comparable {
    public static func < (left: OCN, right: OCN) -> Bool {
        left.packed < right.packed
    }
}

extension OCN: CustomStringConvertible {
    public var description: String {
        String(unsafeUninitializedCapacity: 4) { buffer in
            for index in 0..<4 {
                buffer.initializeElement(at: index, to: UInt8(truncatingIfNeeded: packed >> UInt32(24 - 8 * index)))
            }
            return 4
        }
    }
}
