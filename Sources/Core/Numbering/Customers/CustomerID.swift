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
        // Every record that has a customer is read through here, and splitting by characters is slow.
        guard case let text = String(text), text.utf8.count == 5 + Self.codeLength else { return nil }
        let bytes = text.utf8.map { FieldText.isSmall($0) ? $0 - 0x20 : $0 }
        guard bytes[4] == UInt8(ascii: "-"), let ocn = OCN(String(decoding: bytes[..<4], as: UTF8.self)),
            bytes[5...].allSatisfy({ CrockfordBase32.value(of: $0) != nil })
        else { return nil }
        self.ocn = ocn
        code = String(decoding: bytes[5...], as: UTF8.self)
    }

    /// Creates an ID from the low 40 bits of `bits`, which must be unpredictable.
    public init(ocn: OCN, bits: UInt64) {
        self.ocn = ocn
        let digits = (0..<UInt64(Self.codeLength)).map { CrockfordBase32.alphabet[Int(bits >> (5 * $0) & 31)] }
        code = String(decoding: digits, as: UTF8.self)
    }
}

extension CustomerID: CustomStringConvertible {
    public var description: String {
        "\(ocn)-\(code)"
    }
}
