/// An email address that identifies an account. The address is lowercased so that differences in capitalization cannot
/// create duplicate accounts.
///
/// The local part must be a dot-atom, and the domain can contain letters, digits and hyphens. Quoted local parts,
/// comments, address literals and non-ASCII characters are rejected. Source: RFC 5321, section 4.1.2; RFC 5322, section
/// 3.2.3.
public struct MailAddress: Hashable, Sendable {
    /// The address, 3 to 254 characters, such as `jane@carrier-a.example`.
    public let text: String

    /// The part after the at sign.
    public var domain: String { String(text.drop { $0 != "@" }.dropFirst()) }

    /// The maximum length in characters. Source: RFC 5321, section 4.5.3.1.3.
    public static let maximumLength = 254

    /// The format requirement, for error messages.
    public static let rule = "must be an email address, such as jane@carrier-a.example"

    /// Parses and lowercases an address. Returns `nil` if the text is not a valid email address.
    public init?(_ text: some StringProtocol) {
        var text = String(text)
        guard text.utf8.count <= Self.maximumLength, text.withUTF8(Self.isAddress) else { return nil }
        self.text = text.lowercased()
    }

    private static func isAddress(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        guard let at = bytes.firstIndex(of: UInt8(ascii: "@")), at <= 64 else { return false }
        let (dot, hyphen): (UInt8, UInt8) = (UInt8(ascii: "."), UInt8(ascii: "-"))
        let isPlain = { (byte: UInt8) in FieldText.isLetter(byte) || FieldText.isDigit(byte) || byte == hyphen }
        return bytes[..<at].split(separator: dot, omittingEmptySubsequences: false).allSatisfy { atom in
            !atom.isEmpty && atom.allSatisfy { isPlain($0) || "!#$%&'*+/=?^_`{|}~".utf8.contains($0) }
        }
            && bytes[(at + 1)...].split(separator: dot, omittingEmptySubsequences: false).allSatisfy { label in
                (1...63).contains(label.count) && label.first != hyphen && label.last != hyphen
                    && label.allSatisfy(isPlain)
            }
    }
}

extension MailAddress: Comparable {
    public static func < (left: MailAddress, right: MailAddress) -> Bool {
        left.text.utf8.lexicographicallyPrecedes(right.text.utf8)
    }
}

extension MailAddress: CustomStringConvertible {
    public var description: String {
        text
    }
}
