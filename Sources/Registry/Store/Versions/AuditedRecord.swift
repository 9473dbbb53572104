import Numbering

/// A reference data record whose history can be read. The record exposes its fields as text, without secrets.
protocol AuditedRecord: StoredRecord, ClassifiedRecord {
    /// Every field under its API name, in a fixed order. A field without a value is `nil`.
    var auditedFields: [(name: String, value: String?)] { get }
    /// The hashes of the record's secrets by name, in a fixed order. The history shows only that a secret changed,
    /// never its hash.
    var auditedSecrets: [(name: String, hash: [UInt8]?)] { get }
}

extension AuditedRecord {
    var auditedSecrets: [(name: String, hash: [UInt8]?)] { [] }
}

extension BlockRecord: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] {
        [
            ("block", prefix.description), ("ocn", holder?.description), ("companyType", companyType?.rawValue),
            ("status", deactivation == nil ? nil : "changing"), ("routingNumber", routingNumber?.description),
            ("rateCentre", rateCenter?.text), ("availability", availability == .open ? nil : availability.rawValue),
            (
                "keptRoutingNumbers",
                keptLRNs.isEmpty ? nil : keptLRNs.map { "\($0.carrier) \($0.lrn)" }.joined(separator: ", ")
            ),
        ]
    }
}

extension AreaCodeRecord: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] {
        [
            ("areaCode", areaCode.description), ("status", deactivation == nil ? status.rawValue : "closing"),
            ("kind", kind.rawValue), ("place", place),
            ("country", country), ("latitude", position.map { "\(Double($0.latitudeMicrodegrees) / 1e6)" }),
            ("longitude", position.map { "\(Double($0.longitudeMicrodegrees) / 1e6)" }), ("timeZone", timeZone),
            ("overlay", overlay), ("aging.residentialDays", "\(agingPolicy.residentialDays)"),
            ("aging.businessDays", "\(agingPolicy.businessDays)"),
        ]
    }
}

extension OCNRecord: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] {
        let contacts = contacts.map { contact in
            [contact.name, contact.mail, contact.telephone?.description ?? ""].filter { !$0.isEmpty }
                .joined(separator: " ")
        }
        return [
            ("ocn", ocn.description), ("company", company), ("state", state), ("companyType", companyType.rawValue),
            ("status", isActive ? "active" : deactivation == nil ? "inactive" : "closing"),
            ("contacts", contacts.isEmpty ? nil : contacts.joined(separator: " | ")),
            ("listedAs", listedAs.isEmpty ? nil : listedAs.joined(separator: " | ")),
            ("declinesSubscriberPorts", acceptsSubscriberPorts.map { $0 ? "no" : "yes" }),
            ("routingNumber", routing.standard?.description),
            ("routingNumbers", routing.areas.isEmpty ? nil : routing.areas.map(\.description).joined(separator: ", ")),
        ]
    }
}

extension CarrierCertificate: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] {
        [
            ("ocn", ocn.description), ("fingerprint", certificate.fingerprintText),
            ("notAfter", certificate.notAfter.description), ("removedAt", removedAt?.description),
        ]
    }
}

extension IdentityProviderRecord: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] {
        [
            ("ocn", ocn.description), ("issuer", issuer), ("clientID", clientID.isEmpty ? nil : clientID),
            ("mailDomains", mailDomains.isEmpty ? nil : mailDomains.joined(separator: " ")),
            ("required", isRequired ? "yes" : "no"),
        ]
    }

    var auditedSecrets: [(name: String, hash: [UInt8]?)] { [("clientSecret", clientSecret)] }
}

extension CustomerRecord: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] {
        [
            ("id", id.description), ("name", name), ("reference", reference), ("contact.name", contact?.name),
            ("contact.mail", contact?.mail), ("contact.telephone", contact?.telephone?.description),
            ("removed", isRemoved ? "yes" : nil),
        ]
    }
}

extension APIKeyRecord: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] {
        [
            ("id", id), ("name", name.orPlaceholder), ("role", role.rawValue), ("ocn", ocn?.description),
            ("scopes", scopes.map(\.rawValue).joined(separator: ",")), ("expiresAt", expiresAt?.description),
            ("revokedAt", revokedAt?.description), ("owner", owner?.text), ("lastUsedAt", lastUsedAt?.description),
            ("company", company),
        ]
    }
}

extension AccountRecord: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] {
        [
            ("mail", mail.text), ("name", name.orPlaceholder), ("role", role.rawValue), ("ocn", ocn?.description),
            ("customer", customer?.description), ("verified", isVerified ? "yes" : "no"),
            ("disabled", isDisabled ? "yes" : "no"), ("readOnly", isReadOnly ? "yes" : nil),
            ("wrongPasswords", "\(passwordAttempts.failures)"),
            ("lockedUntil", passwordAttempts.lockedUntil?.description),
            // Incrementing the session generation ends all earlier sessions.
            ("sessionGeneration", "\(sessionGeneration)"), ("identityProvider", providerName?.issuer),
            ("company", company),
        ]
    }

    var auditedSecrets: [(name: String, hash: [UInt8]?)] {
        [("password", password), ("accesscode", accessCode?.hash)]
    }
}

extension CountryRecord: AuditedRecord, PreviewedRecord {
    var auditedFields: [(name: String, value: String?)] {
        NumberingPlan.keys.map { ($0, plan.document[$0]?.description) }
    }

    var previewName: String { "numbering plan of \(plan.country)" }
}

extension PolicyRecord: AuditedRecord {
    var auditedFields: [(name: String, value: String?)] { PolicySetting.all.map { ($0.name, settings[$0.name]) } }
}
