/// An instruction to remove personal data from a record's earlier versions.
///
/// The version that orders an erasure stores its rules, and every later version carries them along. A node that has the
/// current record therefore knows which data to erase, even after a long time offline. See `docs/guides/ERASURE.md`.
public struct ErasureRule: Hashable, Sendable {
    /// The kind of data that a rule removes. The raw value is its name in the API.
    public enum Subject: String, CaseIterable, Sendable {
        /// Everything in a number's version except the public facts.
        case formerSubscribers
        /// The name, account number, postal code and authorization date given for a port.
        case portDetails
        case customer
        case portOrder
        case account
        /// An erased account's address, in a record that the account changed or owned.
        case emailAddress
    }

    public var subject: Subject
    /// The last version that the rule applies to.
    public var through: UInt64
    /// Limits a number's rule to the versions and ports of one carrier; `nil` for all of them.
    public var carrier: OCN?
    /// Limits `.emailAddress` to one address without repeating it; `nil` for every address.
    public var addressDigest: UInt32?
    /// The version that ordered the erasure. Its provenance says when, and by which role.
    public var orderedIn: UInt64 = 0

    /// Beyond this many rules for single addresses, one rule for all addresses replaces them, so a record stays small.
    private static let addressLimit = 32

    public init(_ subject: Subject, through: UInt64, carrier: OCN? = nil, addressDigest: UInt32? = nil) {
        self.subject = subject
        self.through = through
        self.carrier = carrier
        self.addressDigest = addressDigest
    }

    /// Creates the rule that removes one account's address.
    public init(address: MailAddress, through: UInt64) {
        self.init(.emailAddress, through: through, addressDigest: Self.digest(address.text))
    }

    /// Whether this rule removes everything that another one does.
    public func covers(_ other: ErasureRule) -> Bool {
        subject == other.subject && through >= other.through && (carrier == nil || carrier == other.carrier)
            && (addressDigest == nil || addressDigest == other.addressDigest)
    }

    /// Returns the rules to store in the version `orderedIn`: the new ones, and the old ones that those don't cover.
    public static func merging(_ new: [ErasureRule], into old: [ErasureRule], orderedIn: UInt64) -> [ErasureRule] {
        var new = new
        let addresses = (old + new).filter { $0.subject == .emailAddress }
        if addresses.count > addressLimit, let last = addresses.map(\.through).max() {
            new = new.filter { $0.subject != .emailAddress } + [ErasureRule(.emailAddress, through: last)]
        }
        for index in new.indices { new[index].orderedIn = orderedIn }
        return old.filter { rule in !new.contains { $0.covers(rule) } } + new
    }

    /// Whether the rule removes this text, which is an email address or another kind of actor.
    func removes(address text: String) -> Bool {
        subject == .emailAddress && text != MailAddress.erased.text && text.utf8.contains(UInt8(ascii: "@"))
            && (addressDigest == nil || addressDigest == Self.digest(text))
    }

    private static func digest(_ text: String) -> UInt32 {
        var digest = RequestDigest()
        digest.combine(text)
        return digest.value
    }
}

extension MailAddress {
    /// Replaces an erased address. RFC 2606 reserves the domain, so it is nobody's.
    public static let erased: MailAddress = {
        guard let address = MailAddress("erased@erased.invalid") else { preconditionFailure("the address is valid") }
        return address
    }()
}
