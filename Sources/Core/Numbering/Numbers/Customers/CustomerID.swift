/// The ID of a carrier's customer: the OCN, a hyphen and eight Crockford base 32 digits, such as `9104-7K4M2XQD`.
///
/// Because the ID includes the OCN, it identifies the carrier, and carriers can generate IDs without coordinating.
public struct CustomerID: Hashable, Sendable {
    /// The carrier that serves the customer.
    public let ocn: OCN
    /// The part of the ID after the hyphen: eight Crockford base 32 digits.
    public let code: String

    /// The format requirement, for error messages.
    public static let rule = "must be a customer ID, such as 9104-7K4M2XQD"
    private static let codeLength = 8

    /// Parses an ID, ignoring case. Returns `nil` if the text is not a customer ID.
    public init?(_ text: some StringProtocol) {
        // Every record that has a customer is read through here, so this allocates nothing.
        guard case let text = String(text), text.utf8.count == 5 + Self.codeLength else { return nil }
        var (packed, bits, place): (UInt32, UInt64, Int) = (0, 0, 0)
        for byte in text.utf8 {
            if place < 4 {
                packed = packed << 8 | UInt32(FieldText.isSmall(byte) ? byte - 0x20 : byte)
            } else if place > 4, let digit = CrockfordBase32.value(of: byte) {
                bits |= UInt64(digit) << (5 * (place - 5))
            } else if place > 4 || byte != UInt8(ascii: "-") {
                return nil
            }
            place += 1
        }
        guard let ocn = OCN(packed: packed) else { return nil }
        self.init(ocn: ocn, bits: bits)
    }

    /// Creates an ID from the low 40 bits of `bits`, which must be unpredictable.
    public init(ocn: OCN, bits: UInt64) {
        self.ocn = ocn
        code = String(unsafeUninitializedCapacity: Self.codeLength) { [alphabet = CrockfordBase32.alphabet] text in
            for place in 0..<Self.codeLength { text[place] = alphabet[Int(bits >> (5 * place) & 31)] }
            return Self.codeLength
        }
    }
}

extension CustomerID: CustomStringConvertible {
    public var description: String {
        ocn.description + "-" + code
    }
}
