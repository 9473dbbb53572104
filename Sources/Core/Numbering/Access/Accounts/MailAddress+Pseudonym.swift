/// A shared cluster stores a pseudonym in place of an account's address, and only its company's nodes can turn that back.
/// The rules take it for an address like any other. RFC 2606 reserves its domain.
extension MailAddress {
    package static let pseudonymEnding: String = "@sealed.invalid"

    package var isPseudonym: Bool { text.hasSuffix(Self.pseudonymEnding) }

    /// Makes the pseudonym from a hash of the address. It starts with the digest that an erasure rule has of the address,
    /// so that a node without the key can apply such a rule.
    package func pseudonym(hash: some StringProtocol) -> MailAddress {
        let digest: String = String(UInt64(Self.digest(of: text)) | 1 << 32, radix: 16)
        return MailAddress(digest.dropFirst() + hash + Self.pseudonymEnding) ?? self
    }

    /// Returns the same for an address and for its pseudonym.
    static func digest(of text: String) -> UInt32 {
        if text.hasSuffix(pseudonymEnding), let digest = UInt32(text.prefix(8), radix: 16) { return digest }
        var digest = RequestDigest()
        digest.combine(text)
        return digest.value
    }
}
