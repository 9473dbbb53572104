/// What becomes of a carrier's identity provider; what is `nil` stays.
public struct IdentityProviderEdit: Hashable, Sendable {
    public var issuer: String?
    public var clientID: String?
    /// Sealed; `.some(nil)` for none.
    public var clientSecret: [UInt8]??
    public var mailDomains: [String]?
    public var isRequired: Bool?
    /// Takes the provider away, and leaves the domains.
    public var isRemoval = false

    /// Changes nothing.
    public init() {}
}

/// Sets a carrier's identity provider, and which mail domains are the carrier's.
///
/// The domains are for whoever is responsible for all carriers: a carrier that could take another company's would have its people
/// sent to a provider of its own.
public struct PutIdentityProvider: Sendable {
    public var context: CommandContext
    public var ocn: OCN
    public var edit: IdentityProviderEdit

    public static let greatestDomainCount = 20
    public static let greatestClientIDLength = 255

    public init(context: CommandContext, ocn: OCN, edit: IdentityProviderEdit) {
        self.context = context
        self.ocn = ocn
        self.edit = edit
    }

    /// Decides from the provider's present record and its version; without a record they are `nil` and 0.
    public func decide(current: IdentityProviderRecord?, version: UInt64) -> Decision<IdentityProviderRecord> {
        let digest = digest
        if let answer = context.repetition(of: .manageIdentityProvider, digest: digest, in: current) { return answer }
        if let refusal = refusal(current) ?? context.mismatch(with: version) { return .refuse(refusal) }
        if current?.issuer == nil, edit.isRemoval { return .refuse(.notFound) }
        let provenance = context.provenance(of: .manageIdentityProvider, after: current?.provenance)
        var record = current ?? IdentityProviderRecord(ocn: ocn, provenance: provenance)
        apply(to: &record)
        if let refusal = Self.refusal(of: record) { return .refuse(refusal) }
        context.sign(
            &record,
            operation: .manageIdentityProvider,
            digest: digest,
            version: version,
            previous: current?.provenance
        )
        return .write(record)
    }

    private func apply(to record: inout IdentityProviderRecord) {
        let former = record
        if edit.isRemoval {
            record.issuer = nil
            record.clientID = ""
            record.isRequired = false
        }
        if let issuer = edit.issuer { record.issuer = issuer }
        if let clientID = edit.clientID { record.clientID = clientID }
        if let mailDomains = edit.mailDomains { record.mailDomains = Set(mailDomains.map { $0.lowercased() }).sorted() }
        record.isRequired = edit.isRequired ?? (record.isRequired && !record.mailDomains.isEmpty)
        if record.issuer != former.issuer || record.clientID != former.clientID {
            record.generation &+= 1
            // It is between the carrier and the former provider, and nothing for another one to see.
            record.clientSecret = nil
        }
        if let clientSecret = edit.clientSecret { record.clientSecret = clientSecret }
    }

    /// Without the secret: a client that repeats the request has it sealed anew.
    private var digest: RequestDigest {
        var digest = context.digest(of: .manageIdentityProvider)
        digest.combine(edit.issuer)
        digest.combine(edit.clientID)
        digest.combine(edit.mailDomains?.joined(separator: " "))
        digest.combine(edit.isRequired.map { $0 ? "required" : "optional" })
        digest.combine(edit.isRemoval ? "remove" : "put")
        return digest
    }

    // MARK: - Refusals

    private func refusal(_ current: IdentityProviderRecord?) -> Refusal? {
        if let denial = context.denial(of: .manageIdentityProvider, resource: .init(ocn: ocn)) { return denial }
        // The provider decides who logs in as the carrier's managers.
        if !edit.isRemoval, let refusal = context.caller.refusalOfGranting(.ocnManager) { return refusal }
        guard let mailDomains = edit.mailDomains else { return nil }
        if let denial = context.denial(of: .assignMailDomains, resource: .init(ocn: ocn)) { return denial }
        if let wrong = mailDomains.first(where: { MailAddress("a@" + $0) == nil || !$0.contains(".") }) {
            return Self.field("mailDomains", wrong, "must be domains of mail addresses, as carrier-a.example")
        }
        guard mailDomains.count <= Self.greatestDomainCount else {
            return Self.field("mailDomains", "", "must be \(Self.greatestDomainCount) domains at most")
        }
        return nil
    }

    private static func refusal(of record: IdentityProviderRecord) -> Refusal? {
        if let issuer = record.issuer {
            guard let address = WebAddress(issuer), !issuer.contains("?") else {
                return field(
                    "issuer",
                    issuer,
                    "must be a URL as https://login.carrier-a.example, as the provider writes it"
                )
            }
            // As it is compared with what stands in tokens: `WebAddress` only adds a slash that is missing.
            guard address.text == issuer || address.text == issuer + "/" else {
                return field("issuer", issuer, "must have its host in small letters")
            }
        }
        guard (record.issuer == nil) == record.clientID.isEmpty else {
            return record.issuer == nil
                ? field("issuer", "", "is missing: client id and issuer belong together")
                : field("clientID", "", "is missing: the provider shows it where you registered the registry")
        }
        if !record.clientID.isEmpty {
            let problem = FieldText.problem(in: record.clientID, length: 1...greatestClientIDLength)
            if let problem { return field("clientID", record.clientID, problem) }
        }
        guard !record.isRequired || record.issuer != nil && !record.mailDomains.isEmpty else {
            return field("required", "true", "takes a provider and a mail domain: until then nobody could log in")
        }
        return nil
    }

    private static func field(_ name: String, _ value: String, _ rule: String) -> Refusal {
        .field(FieldError(field: name, value: value, rule: rule))
    }
}
