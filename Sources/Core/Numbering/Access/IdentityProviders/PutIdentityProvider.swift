/// Changes to a carrier's identity provider. Properties that are `nil` are left unchanged.
package struct IdentityProviderEdit: Hashable, Sendable {
    package var issuer: String?
    package var clientID: String?
    /// The encrypted client secret; `.some(nil)` removes it.
    package var clientSecret: [UInt8]??
    package var mailDomains: [String]?
    package var isRequired: Bool?
    package var acceptsUnverifiedEmail: Bool?
    /// Whether to remove the identity provider. The carrier's email domains are kept after the removal.
    package var isRemoval = false

    /// Creates an edit that changes nothing.
    package init() {}
}

/// Sets a carrier's identity provider and email domains.
///
/// Only a role that oversees all carriers can assign email domains. This restriction prevents a carrier from claiming
/// another company's domain and sending that company's users to the carrier's own identity provider.
package struct PutIdentityProvider: Sendable {
    package var context: CommandContext
    package var ocn: OCN
    package var edit: IdentityProviderEdit

    package static let greatestDomainCount = 20
    package static let greatestClientIDLength = 255

    package init(context: CommandContext, ocn: OCN, edit: IdentityProviderEdit) {
        self.context = context
        self.ocn = ocn
        self.edit = edit
    }

    /// Decides the outcome from the identity provider's current record and version (`nil` and 0 if it has no record).
    package func decide(current: IdentityProviderRecord?, version: UInt64) -> Decision<IdentityProviderRecord> {
        context.decideOnce(.manageIdentityProvider, digest, in: current, version: version) { () throws(Refusal) in
            try refuse(refusal(current) ?? context.mismatch(with: version))
            if current?.issuer == nil, edit.isRemoval { throw .notFound }
            let provenance = context.provenance(of: .manageIdentityProvider, after: current?.provenance)
            var record = current ?? IdentityProviderRecord(ocn: ocn, provenance: provenance)
            apply(to: &record)
            try refuse(Self.refusal(of: record))
            return .write(record)
        }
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
        // The carrier's trust in one provider's directory does not extend to the next provider.
        record.acceptsUnverifiedEmail =
            edit.acceptsUnverifiedEmail ?? (record.acceptsUnverifiedEmail && record.issuer == former.issuer)
        if record.issuer != former.issuer || record.clientID != former.clientID {
            record.generation &+= 1
            // The client secret was shared with the previous identity provider and must not be sent to the new one.
            record.clientSecret = nil
        }
        if let clientSecret = edit.clientSecret { record.clientSecret = clientSecret }
    }

    /// The request digest. The digest omits the client secret, which is encrypted again each time a client retries.
    private var digest: RequestDigest {
        var digest = context.digest(of: .manageIdentityProvider)
        digest.combine(edit.issuer)
        digest.combine(edit.clientID)
        digest.combine(edit.mailDomains?.joined(separator: " "))
        digest.combine(edit.isRequired.map { $0 ? "required" : "optional" })
        digest.combine(edit.isRemoval ? "remove" : "put")
        if let accepts = edit.acceptsUnverifiedEmail { digest.combine(accepts ? "unverified" : "verified") }
        return digest
    }

    // MARK: - Refusals

    private func refusal(_ current: IdentityProviderRecord?) -> Refusal? {
        if let denial = context.denial(of: .manageIdentityProvider, resource: .init(ocn: ocn)) { return denial }
        // The identity provider controls who can log in as an OCN manager, so the caller must be allowed to grant that
        // role.
        if !edit.isRemoval, let refusal = context.caller.refusalOfGranting(.ocnManager) { return refusal }
        guard let mailDomains = edit.mailDomains else { return nil }
        if let denial = context.denial(of: .assignMailDomains, resource: .init(ocn: ocn)) { return denial }
        if let wrong = mailDomains.first(where: { MailAddress("a@" + $0) == nil || !$0.contains(".") }) {
            return .invalid("mailDomains", wrong, "must be email domains, such as carrier-a.example")
        }
        guard mailDomains.count <= Self.greatestDomainCount else {
            return .invalid("mailDomains", "", "must have at most \(Self.greatestDomainCount) domains")
        }
        return nil
    }

    private static func refusal(of record: IdentityProviderRecord) -> Refusal? {
        if let issuer = record.issuer {
            guard let address = WebAddress(issuer), !issuer.contains("?") else {
                return .invalid(
                    "issuer",
                    issuer,
                    "must be the identity provider's exact issuer URL, such as https://login.carrier-a.example"
                )
            }
            // The issuer URL must exactly match the issuer in the identity provider's tokens, so the only change that
            // `WebAddress` may make is to add a trailing slash.
            guard address.text == issuer || address.text == issuer + "/" else {
                return .invalid("issuer", issuer, "must have a lowercase host name")
            }
        }
        guard (record.issuer == nil) == record.clientID.isEmpty else {
            return record.issuer == nil
                ? .invalid("issuer", "", "is required when a client ID is set")
                : .invalid(
                    "clientID",
                    "",
                    "is required; copy it from the registry's application at the identity provider"
                )
        }
        if !record.clientID.isEmpty {
            let problem = FieldText.problem(in: record.clientID, length: 1...greatestClientIDLength)
            if let problem { return .invalid("clientID", record.clientID, problem) }
        }
        guard !record.isRequired || record.issuer != nil && !record.mailDomains.isEmpty else {
            return .invalid("required", "true", "can be true only if an identity provider and an email domain are set")
        }
        return nil
    }
}
