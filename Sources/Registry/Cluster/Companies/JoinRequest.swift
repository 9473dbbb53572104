import Crypto
import Numbering
import Replication

/// What a company sends to a member to have a node admitted. Nothing in it is secret: it has a public key, and the hashes
/// of credentials that are too long to guess.
package struct JoinRequest: Hashable, Sendable {
    package static let title = "e164.space join request"

    package var company: MemberCompany
    package var store: StoreID
    package var peer: String
    package var api: String
    /// The fingerprint of the node's public key.
    package var nodeKey: String
    /// The credentials of a new administrator of the company.
    package var administrator: Administrator?
    /// By the company's CA, if it has one. The fingerprint leaves it out.
    private(set) var signature: Signature?

    struct Signature: Hashable, Sendable {
        let terms: Terms
        let bytes: [UInt8]
    }

    /// What a company agrees to by signing, besides the node.
    package struct Terms: Hashable, Sendable {
        let cluster: String
        /// The node that the new one may replace.
        let replaced: Int?
        let time: Timestamp

        package init(cluster: String, replacing replaced: Int?, at time: Timestamp) {
            self.cluster = cluster
            self.replaced = replaced
            self.time = time
        }

        fileprivate var text: String {
            "cluster: \(cluster)\n" + (replaced.map { "replaces: \($0)\n" } ?? "") + "signedAt: \(time)\n"
        }
    }

    package struct Administrator: Hashable, Sendable {
        package let account: BootstrapAccount
        package let apiKey: BootstrapKey

        package init(account: BootstrapAccount, apiKey: BootstrapKey) {
            self.account = account
            self.apiKey = apiKey
        }
    }

    package init(company: MemberCompany, store: StoreID, peer: String, api: String, nodeKey: String) {
        self.company = company
        self.store = store
        self.peer = peer
        self.api = api
        self.nodeKey = nodeKey
    }

    /// The request as a file, with one `name: value` on each line.
    package var text: String {
        guard let signature else { return unsignedText }
        return unsignedText + signature.terms.text + "signature: \(Hexadecimal.encode(signature.bytes))\n"
    }

    private var unsignedText: String {
        ([Self.title] + fields.map { "\($0.key): \($0.value)" }.sorted()).joined(separator: "\n") + "\n"
    }

    /// The bytes that are signed. They begin with the title, so the signature can't pass for any other of the CA's.
    func statement(_ terms: Terms) -> [UInt8] { Array((unsignedText + terms.text).utf8) }

    package mutating func sign(_ terms: Terms, with sign: ([UInt8]) throws -> [UInt8]) rethrows {
        signature = Signature(terms: terms, bytes: try sign(statement(terms)))
    }

    /// 120 bits of the request's hash, in groups that two people can compare on the phone.
    package var fingerprint: String {
        Base32.grouped(Array(SHA256.hash(data: Array(unsignedText.utf8))).prefix(15))
    }

    package func hasFingerprint(_ typed: String) -> Bool {
        // A fingerprint has no O, I or L, so those are misheard digits.
        let digits: [Character: Character] = ["O": "0", "I": "1", "L": "1"]
        let plain = { (text: String) in text.uppercased().filter { $0.isLetter || $0.isNumber }.map { digits[$0] ?? $0 }
        }
        return plain(typed) == plain(fingerprint)
    }

    /// Reads a file. Lines that an email adds around the request are ignored, because the fingerprint covers the rest.
    package init(text: String) throws(FieldError) {
        var fields: [String: String] = [:]
        for line in text.split(whereSeparator: \.isNewline) {
            let words = line.split(whereSeparator: \.isWhitespace).drop { $0 == ">" }
            guard let name = words.first, name.hasSuffix(":") else { continue }
            fields[String(name.dropLast())] = words.dropFirst().joined(separator: " ")
        }
        try self.init(fields)
    }

    var fields: [String: String] {
        var fields = ["company": company.name, "store": "\(store)", "peer": peer, "api": api, "nodeKey": nodeKey]
        if !company.carriers.isEmpty { fields["carriers"] = company.carriers.listed }
        if let administrator {
            let account = administrator.account.description.split(separator: " ").map(String.init)
            (fields["mail"], fields["passwordHash"]) = (account.first, account.last)
            fields["apiKeyHash"] = administrator.apiKey.description
        }
        return fields
    }

    init(_ fields: [String: String]) throws(FieldError) {
        func read<Value>(_ name: String, _ parse: (String) -> Value?) throws(FieldError) -> Value {
            if let value = fields[name].flatMap(parse) { return value }
            let rule = "has no valid line '\(name):'. Use the file that `e164 cluster join` wrote, unchanged"
            throw FieldError(field: "request", value: "", rule: rule)
        }
        let isAddress = { (text: String) in text.utf8.count <= 253 && text.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7f } }
        let carriers: [OCN] = fields["carriers"] == nil ? [] : try read("carriers") { $0.items { OCN($0) } }
        company = MemberCompany(name: try read("company", MemberCompany.name), carriers: carriers)
        store = try read("store") { UInt64($0, radix: 16).map(StoreID.init) }
        peer = try read("peer") { isAddress($0) && $0.hasPort ? $0 : nil }
        api = try read("api") { isAddress($0) && ($0.hasPrefix("https://") || $0.hasPrefix("http://")) ? $0 : nil }
        nodeKey = try read("nodeKey") { Hexadecimal.decode($0)?.count == 32 ? $0.lowercased() : nil }
        if fields["signedAt"] != nil {
            let terms = Terms(
                cluster: try read("cluster") { $0 },
                replacing: fields["replaces"].flatMap { Int($0) },
                at: try read("signedAt") { Timestamp($0) }
            )
            signature = Signature(terms: terms, bytes: try read("signature") { Hexadecimal.decode($0) })
        }
        guard fields["mail"] ?? fields["passwordHash"] ?? fields["apiKeyHash"] != nil else { return }
        let mail = try read("mail") { MailAddress($0) }
        administrator = Administrator(
            account: try read("passwordHash") { BootstrapAccount(mail.text + " " + $0) },
            apiKey: try read("apiKeyHash") { BootstrapKey($0) }
        )
    }
}

extension String {
    /// Whether the string ends with a colon and a TCP port number.
    package var hasPort: Bool {
        guard let colon = lastIndex(of: ":"), colon != startIndex, let port = Int(self[index(after: colon)...]) else {
            return false
        }
        return (1...65_535).contains(port)
    }

    /// Parses what `listed` wrote. Returns `nil` if an item is invalid.
    func items<Item>(_ parse: (String) -> Item?) -> [Item]? {
        let words = split { $0 == "," || $0 == " " }.map(String.init)
        let items = words.compactMap(parse)
        return items.count == words.count ? items : nil
    }
}
