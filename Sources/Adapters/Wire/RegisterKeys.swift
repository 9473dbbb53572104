import Numbering
import Paxos
import Replication

/// The kind of record that a register holds. The raw value is the prefix of the register's key.
public enum RegisterKind: String, CaseIterable, Sendable {
    case number = "n"
    case block = "b"
    case areaCode = "a"
    case ocn = "o"
    case apiKey = "k"
    case account = "u"
    case session = "s"
    case hook = "w"
    /// A carrier's certificate. A number's certificate is part of the number's record.
    case certificate = "c"
    case customer = "f"
    case blockRequest = "r"
    case identityProvider = "i"
    case policy = "p"
    case country = "g"
    case fieldCatalog = "d"
    case charter = "h"
    case proposal = "t"
    case membershipAuthor = "l"
    case portOrder = "qp"
    case merger = "qm"
    case portReversal = "qv"

    package var letter: Character { rawValue[rawValue.startIndex] }
}

/// Converts between a record's own key and its register key. No other code knows the format of register keys.
///
///     n12125550123        number: its digits
///     b1212555-1          block: a thousands-block, or b1212555, an entire CO code
///     b4420...-4420...    block outside +1: its first and last number
///     g44                 numbering plan: its country code
///     a1-212              area code: country code, a hyphen (codes differ in length), area code
///     o9104               OCN
///     kab12cdef           API key: its public ID
///     ujane@a.example     account: its email address, or in a shared cluster its pseudonym
///     s01j9z6k3tq8w...    session: its ID as 26 lowercase base 32 digits, which sort by time
///     wab12cdef           webhook: its ID
///     w-seal              the key that encrypts webhook and identity provider secrets; never backed up
///     c9104-7f0c...       certificate of a carrier: its OCN and SHA-256 fingerprint (64 lowercase hex digits)
///     qp01j9z6k3tq8...    port order: its ID in base 32; other "q" keys hold jobs' data, in hexadecimal
///     qm01j9z6k3tq8...    carrier merger: its ID in base 32
///     qv01j9z6k3tq8...    port reversal: its ID in base 32
///     f9104-7K4M2XQD      customer of a carrier: its ID
///     r7K4M2XQD1A         request for a block: its ID
///     i9104               identity provider of a carrier: its OCN
///     d9104               custom fields of a carrier: its OCN; "d" alone has those of the whole registry
///     policy              the cluster's policy
///     h                   the member companies
///     t7k4m2xqd           proposal: its ID; never backed up
///     l3fa4c2d1...        author of a membership: a hash of the membership; never backed up
///     e, j and m          memberships, jobs and the marks of sent messages, whose own types make their keys
///     v3                  node: its number; never backed up
///     v-acme              the CAs of a member company's nodes: its name
///     x3fa4c2d1...        displaced value of a forked record: a hash of the record's key and the value
///     y17                 claim on blocks: its place among all such claims
///     yr3                 claims on routes: one of 16 slots
///     yf7                 the features in use that need a feature level: that level
///     z7K4M2XQD           restore: the ID of the cluster that it created
///     z-7K4M2XQD          source of a restore: the ID of the shared cluster that made the backup
///
/// Each record has exactly one register key. A register key that `key(_:)` could not have produced does not identify
/// any record.
public enum RegisterKeys {
    // MARK: - To keys

    public static func key(_ number: TelephoneNumber) -> RegisterKey {
        guard let key = number.withDigits(after: UInt8(ascii: "n"), { RegisterKey(checking: $0) }) else {
            preconditionFailure("digits are printable")
        }
        return key
    }

    public static func key(_ block: BlockPrefix) -> RegisterKey { RegisterKey("b" + block.description) }

    public static func key(_ areaCode: AreaCode) -> RegisterKey { RegisterKey("a" + areaCode.description) }

    public static func key(_ ocn: OCN) -> RegisterKey { RegisterKey("o" + ocn.description) }

    /// Returns the register key for an API key, or `nil` unless `id` is a valid API key ID: 4 to 32 lowercase letters
    /// and digits.
    public static func key(apiKey id: String) -> RegisterKey? {
        isAPIKey(id) ? RegisterKey("k" + id) : nil
    }

    public static func key(_ account: MailAddress) -> RegisterKey { RegisterKey("u" + account.text) }

    public static func key(session id: Identifier) -> RegisterKey { RegisterKey("s" + id.base32.lowercased()) }

    /// Returns the register key for a webhook, or `nil` unless `id` is a valid webhook ID, which has the same form as
    /// an API key ID.
    public static func key(hook id: String) -> RegisterKey? {
        isAPIKey(id) ? RegisterKey("w" + id) : nil
    }

    public static let secretSeal = RegisterKey("w-seal")

    /// Returns the register key for a carrier's certificate. `fingerprint` has the format of
    /// `NumberCertificate.fingerprintText`.
    public static func key(certificate fingerprint: String, of ocn: OCN) -> RegisterKey? {
        isFingerprint(fingerprint) ? RegisterKey("c\(ocn)-\(fingerprint)") : nil
    }

    public static func key(portOrder id: Identifier) -> RegisterKey {
        RegisterKey(prefix(.portOrder) + id.base32.lowercased())
    }

    public static func key(merger id: Identifier) -> RegisterKey {
        RegisterKey(prefix(.merger) + id.base32.lowercased())
    }

    public static func key(portReversal id: Identifier) -> RegisterKey {
        RegisterKey(prefix(.portReversal) + id.base32.lowercased())
    }

    public static func key(_ customer: CustomerID) -> RegisterKey { RegisterKey("f" + customer.description) }

    public static func key(_ request: BlockRequestID) -> RegisterKey { RegisterKey("r" + request.text) }

    public static func key(identityProviderOf ocn: OCN) -> RegisterKey { RegisterKey("i\(ocn)") }

    public static func key(country code: UInt16) -> RegisterKey { RegisterKey("g\(code)") }

    package static func key(fieldsOf ocn: OCN?) -> RegisterKey { RegisterKey("d" + (ocn?.description ?? "")) }

    package static func key(blockClaim place: Int) -> RegisterKey { RegisterKey("y\(place)") }

    package static func key(routeClaims slot: Int) -> RegisterKey { RegisterKey("\(routeClaimPrefix)\(slot)") }

    package static func key(featuresOf level: FeatureLevel) -> RegisterKey { RegisterKey("yf\(level.rawValue)") }

    public static let policy = RegisterKey("policy")

    package static let charter = RegisterKey("h")

    /// Returns `nil` unless `id` has the form of a proposal's ID, which is that of an API key's.
    package static func key(proposal id: String) -> RegisterKey? { isAPIKey(id) ? RegisterKey("t" + id) : nil }

    package static func key(authorOf membership: Membership) -> RegisterKey {
        RegisterKey("l" + VersionHash.hash(number: 1, base: .none, content: membership.content).description)
    }

    public static func key(node: NodeID) -> RegisterKey { RegisterKey("v\(node.rawValue)") }

    package static func key(authoritiesOf company: String) -> RegisterKey { RegisterKey("v-" + company) }

    public static func key(displaced version: ValueHash, of record: RegisterKey) -> RegisterKey {
        RegisterKey(displacedPrefix + VersionHash.hash(number: 1, base: version, content: record.bytes).description)
    }

    /// Returns `nil` unless `cluster` is printable ASCII, as every cluster ID is.
    public static func key(restoreOf cluster: String) -> RegisterKey? { RegisterKey(checking: restorePrefix + cluster) }

    // MARK: - From keys

    /// Returns the kind of record that a register key refers to, or `nil` if it holds none or one of a newer release. The
    /// key is not checked beyond its prefix.
    public static func kind(of key: RegisterKey) -> RegisterKind? {
        switch key.kindByte {
        case UInt8(ascii: "q"): RegisterKind(rawValue: String(key.text.prefix(2)))
        case UInt8(ascii: "w"): key == secretSeal ? nil : .hook
        case UInt8(ascii: "p"): key == policy ? .policy : nil
        default: kinds[Int(key.kindByte)]
        }
    }

    /// A table of record kinds, indexed by a key's first byte. The lookup must be fast, because every node performs
    /// this lookup for every change.
    private static let kinds = (0...UInt8.max).map { RegisterKind(rawValue: String(Unicode.Scalar($0))) }

    /// Returns the telephone number in a register key, or `nil` for any other kind of key.
    public static func number(_ key: RegisterKey) -> TelephoneNumber? {
        guard kind(of: key) == .number else { return nil }
        return key.withBytes { TelephoneNumber(utf8: $0.dropFirst()) }
    }

    /// Returns the area code in a register key, or `nil` for any other kind of key.
    public static func areaCode(_ key: RegisterKey) -> AreaCode? {
        read(key, .areaCode, AreaCode.init(_:), RegisterKeys.key)
    }

    /// Returns the country code in the register key of a numbering plan, or `nil` for any other kind of key.
    public static func country(_ key: RegisterKey) -> UInt16? {
        read(key, .country, { UInt16($0) }, { RegisterKeys.key(country: $0) })
    }

    /// Returns the OCN in a register key, or `nil` for any other kind of key.
    public static func ocn(_ key: RegisterKey) -> OCN? {
        read(key, .ocn, OCN.init(_:)) { RegisterKeys.key($0) }
    }

    /// Returns the API key ID in a register key, or `nil` for any other kind of register key.
    public static func apiKey(_ key: RegisterKey) -> String? {
        let id = String(key.text.dropFirst())
        return kind(of: key) == .apiKey && isAPIKey(id) ? id : nil
    }

    /// Returns the port order ID in a register key, or `nil` for any other kind of key.
    public static func portOrder(_ key: RegisterKey) -> Identifier? {
        read(key, .portOrder, { Identifier(base32: $0) }, { RegisterKeys.key(portOrder: $0) })
    }

    package static func isAuthorities(_ key: RegisterKey) -> Bool { key.kind == "v" && key.text.hasPrefix("v-") }

    /// Whether a register that holds no record is left out of backups. Memberships and nodes apply only to this cluster.
    /// The key that encrypts webhook secrets must not be stored together with those secrets.
    package static func staysInCluster(_ key: RegisterKey) -> Bool {
        key.kind == "e" || key.kind == "v" && !isAuthorities(key) || key == secretSeal
    }

    // MARK: - Prefixes, for scans

    public static let displacedPrefix = "x"
    public static let restorePrefix = "z"
    package static let restoreSourcePrefix: String = "z-"
    package static let routeClaimPrefix = "yr"
    package static let jobPrefix: String = "j"

    package static func isJob(_ key: RegisterKey) -> Bool { key.kindByte == jobPrefix.utf8.first }

    /// The key prefix of all records of a kind.
    public static func prefix(_ kind: RegisterKind) -> String { kind.rawValue }

    /// The key prefix of all numbers that start with these digits, country code first.
    public static func numberPrefix(_ digits: some StringProtocol) -> String { "n" + digits }

    /// The key prefix of all blocks whose first number starts with these digits, country code first.
    public static func blockPrefix(_ digits: some StringProtocol) -> String { "b" + digits }

    // MARK: - Details

    /// Parses the text after a register key's prefix and checks that it is in canonical form.
    private static func read<Value>(
        _ key: RegisterKey,
        _ kind: RegisterKind,
        _ parse: (Substring) -> Value?,
        _ write: (Value) -> RegisterKey
    ) -> Value? {
        guard self.kind(of: key) == kind, let value = parse(key.text.dropFirst(kind.rawValue.count)),
            write(value) == key
        else {
            return nil
        }
        return value
    }

    private static func isFingerprint(_ text: String) -> Bool {
        text.utf8.count == 64 && text.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
    }

    private static func isAPIKey(_ id: String) -> Bool {
        (4...32).contains(id.utf8.count)
            && id.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x7a).contains($0) }
    }
}
