/// The sender (`From`) of outgoing email.
public struct MailSender: Hashable, Sendable {
    public let address: String
    /// The display name, which may be empty.
    public let name: String

    /// Returns `nil` if the email address is malformed.
    public init?(address: String, name: String = "") {
        guard Recipient.mail(address).isWellFormed else { return nil }
        self.address = address
        self.name = String(Escaping.plain(name).prefix(100))
    }

    /// The part of the address after the `@`.
    var domain: String { String(address[address.index(after: address.firstIndex(of: "@") ?? address.startIndex)...]) }
}
