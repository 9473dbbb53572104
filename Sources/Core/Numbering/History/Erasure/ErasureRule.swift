/// An instruction to remove personal data from a record's earlier versions.
///
/// An erasure writes a new version of the record that stores the erasure rules, and every later version keeps those
/// rules. A node that has the current record therefore knows which data to erase, even after a long time offline. See
/// `docs/guides/ERASURE.md`.
public struct ErasureRule: Hashable, Sendable {
    /// The kind of data that a rule removes. The raw value is the name used in the API.
    @nonexhaustive(warn)
    public enum Subject: String, CaseIterable, Sendable {
        /// All data in a version of a number's record, except for the public fields.
        case formerSubscribers
        /// The name, account number, postal code, authorization date, link to documents and remarks given for a port,
        /// and its routing except for the LRN.
        case portDetails
        case customer
        case portOrder
        case account
        /// The email address of an erased account, where it appears in a record that the account modified or owned.
        case emailAddress
        /// A carrier's notes, tags, reference and billing fields from before the number was ported away with its owner.
        case carrierNotes
    }

    package var subject: Subject
    /// The last version that the rule applies to.
    package var through: UInt64
    /// The carrier whose versions and ports the rule applies to in a number's record, or `nil` if the rule applies to
    /// all carriers.
    package var carrier: OCN?
    /// The digest of the email address that an `.emailAddress` rule erases, or `nil` to erase every address. Storing a
    /// digest keeps the address itself out of the rule.
    package var addressDigest: UInt32?
    /// The record version that started the erasure. That version's provenance shows when the erasure was requested and
    /// by which role.
    package var orderedIn: UInt64 = 0

    /// The maximum number of rules for individual email addresses. To keep the record small, a single rule for all
    /// addresses replaces the individual rules when there are too many.
    private static let addressLimit = 32

    package init(_ subject: Subject, through: UInt64, carrier: OCN? = nil, addressDigest: UInt32? = nil) {
        self.subject = subject
        self.through = through
        self.carrier = carrier
        self.addressDigest = addressDigest
    }

    /// Creates the rule that removes one account's address.
    package init(address: MailAddress, through: UInt64) {
        self.init(.emailAddress, through: through, addressDigest: MailAddress.digest(of: address.text))
    }

    /// Whether this rule removes all the data that `other` removes.
    package func covers(_ other: ErasureRule) -> Bool {
        subject == other.subject && through >= other.through && (carrier == nil || carrier == other.carrier)
            && (addressDigest == nil || addressDigest == other.addressDigest)
    }

    /// Returns the rules to store in version `orderedIn`: the new rules, plus any old rules that the new rules don't
    /// cover.
    package static func merging(_ new: [ErasureRule], into old: [ErasureRule], orderedIn: UInt64) -> [ErasureRule] {
        var new = new
        let addresses = (old + new).filter { $0.subject == .emailAddress }
        if addresses.count > addressLimit, let last = addresses.map(\.through).max() {
            new = new.filter { $0.subject != .emailAddress } + [ErasureRule(.emailAddress, through: last)]
        }
        for index in new.indices { new[index].orderedIn = orderedIn }
        return old.filter { rule in !new.contains { $0.covers(rule) } } + new
    }

    /// Whether the rule erases `text`, which is an email address or another actor name, such as an API key ID.
    func removes(address text: String) -> Bool {
        subject == .emailAddress && text != MailAddress.erased.text && text.utf8.contains(UInt8(ascii: "@"))
            && (addressDigest == nil || addressDigest == MailAddress.digest(of: text))
    }
}

extension MailAddress {
    /// The placeholder for an erased email address. RFC 2606 reserves the `.invalid` domain, so the placeholder cannot
    /// be anyone's real address.
    public static let erased: MailAddress = {
        guard let address = MailAddress("erased@erased.invalid") else { preconditionFailure("the address is valid") }
        return address
    }()
}
