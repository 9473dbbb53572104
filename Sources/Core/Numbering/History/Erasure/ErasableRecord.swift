/// A record that erasure rules apply to. Every record contains at least one erasable value: the actor who made the
/// change.
package protocol ErasableRecord: RegistryRecord {
    /// Removes the data that a rule specifies from the record's own fields. Implementations must be idempotent.
    mutating func eraseFields(by rule: ErasureRule)

    /// Invalidates a credential whose owner was just erased, so that the credential does not work again if a new
    /// account is created with the same email address.
    mutating func endIfOwnerErased(at time: Timestamp)
}

extension ErasableRecord {
    package mutating func eraseFields(by rule: ErasureRule) {}

    package mutating func endIfOwnerErased(at time: Timestamp) {}

    /// Applies the erasure rules that cover this version, and returns the subjects of the rules that removed data.
    @discardableResult
    package mutating func erase(by rules: [ErasureRule], version: UInt64) -> Set<ErasureRule.Subject> {
        var subjects: Set<ErasureRule.Subject> = []
        for rule in rules where version <= rule.through {
            let before = self
            if rule.removes(address: provenance.actor) { provenance.actor = MailAddress.erased.text }
            eraseFields(by: rule)
            if self != before { subjects.insert(rule.subject) }
        }
        return subjects
    }

    /// Returns the next version of the record, which stores the rules for a new erasure.
    ///
    /// The erasure request is not added to the record's recent requests, because a retry would find nothing left to
    /// erase.
    package func successor(ordering rules: [ErasureRule], version: UInt64, _ context: CommandContext) -> Self {
        var record = self
        record.erase(by: rules, version: version)
        record.provenance = context.provenance(of: .eraseData, after: provenance)
        record.endIfOwnerErased(at: record.provenance.time)
        return record
    }
}

// MARK: - Records with personal data

extension NumberRecord: ErasableRecord {
    package mutating func eraseFields(by rule: ErasureRule) {
        switch rule.subject {
        case .formerSubscribers:
            if rule.carrier == nil || rule.carrier == ocn { self = publicFacts }
        case .portDetails:
            let isParty = rule.carrier == nil || rule.carrier == port?.gaining || rule.carrier == port?.losing
            if isParty { port = port?.publicFacts }
        case .carrierNotes:
            if rule.carrier == nil || rule.carrier == ocn { self = withoutCarrierNotes }
        case .customer, .portOrder, .account, .emailAddress:
            break
        }
    }

    var withoutCarrierNotes: NumberRecord {
        var record = self
        record.tags = []
        record.custom.removeAll { !$0.handling.survivesPort }
        for row in PlainField.all where !row.handling.survivesPort { row.set(&record, nil) }
        return record
    }

    /// A copy of the record without personal data. Only the fields to keep are copied, so that any field added to the
    /// type later is erased by default.
    package var publicFacts: NumberRecord {
        var record = emptied(id: id, gusi: gusi, state: state, ocn: ocn, at: createdAt)
        record.stateUntil = stateUntil
        record.locks = locks
        record.portedFrom = portedFrom
        record.allocatedBy = allocatedBy
        record.type = type
        record.altSPID = altSPID
        record.routingNumber = routingNumber
        record.gainingRoutingNumber = gainingRoutingNumber
        record.arrivalLRN = arrivalLRN
        record.tenure = tenure
        // Keep the certificate, because the revocation list is built from the certificates in earlier versions.
        record.certificate = certificate
        record.sessionGeneration = sessionGeneration
        record.port = port?.publicFacts
        if provenance.role == .customer { record.provenance.actor = MailAddress.erased.text }
        return record
    }
}

extension NumberPort {
    /// A copy of the port without personal data.
    var publicFacts: NumberPort {
        var port = self
        port.details = .none
        port.routing = routing.publicFacts
        return port
    }
}

extension CustomerRecord: ErasableRecord {
    /// Whether the customer was erased. Only erased customers have an empty name.
    package var isErased: Bool { name.isEmpty }

    package mutating func eraseFields(by rule: ErasureRule) {
        guard rule.subject == .customer else { return }
        self = CustomerRecord(id: id, name: "", isRemoved: isRemoved, provenance: provenance, requests: requests)
    }
}

extension PortRecord: ErasableRecord {
    package mutating func eraseFields(by rule: ErasureRule) {
        guard rule.subject == .portOrder else { return }
        details = .none
        routing.updateValues { $0 = $0.publicFacts }
        reference = nil
        remarks = nil
        answer = nil
        pin?.hash = nil
        if provenance.role == .customer { provenance.actor = MailAddress.erased.text }
    }
}

extension AccountRecord: ErasableRecord {
    /// Whether the account was erased. Only erased accounts have an empty name.
    package var isErased: Bool { name.isEmpty }

    /// Erases the account's personal data. The email address is kept, because it is the record's storage key.
    package mutating func eraseFields(by rule: ErasureRule) {
        guard rule.subject == .account else { return }
        self = AccountRecord(
            mail: mail,
            name: "",
            role: role,
            ocn: ocn,
            isDisabled: isDisabled,
            createdAt: createdAt,
            provenance: provenance,
            requests: requests
        )
    }
}

// MARK: - Records that name an account

extension SessionRecord: ErasableRecord {
    package mutating func eraseFields(by rule: ErasureRule) {
        switch holder {
        case .account(let mail):
            guard rule.removes(address: mail.text) else { return }
            holder = .account(.erased)
        case .number:
            guard rule.subject == .formerSubscribers else { return }
        }
        client = ""
        network = ""
    }

    package mutating func endIfOwnerErased(at time: Timestamp) {
        if holder == .account(.erased), endedAt == nil { endedAt = time }
    }
}

extension APIKeyRecord: ErasableRecord {
    package mutating func eraseFields(by rule: ErasureRule) {
        if let text = owner?.text, rule.removes(address: text) { owner = .erased }
    }

    package mutating func endIfOwnerErased(at time: Timestamp) {
        if owner == .erased, revokedAt == nil { revokedAt = time }
    }
}

extension HookRecord: ErasableRecord {
    package mutating func eraseFields(by rule: ErasureRule) {
        if rule.removes(address: madeBy) { madeBy = MailAddress.erased.text }
    }
}

extension BlockRequestRecord: ErasableRecord {
    package mutating func eraseFields(by rule: ErasureRule) {
        if let text = account?.text, rule.removes(address: text) { account = .erased }
    }
}

extension BlockRecord: ErasableRecord {}
extension AreaCodeRecord: ErasableRecord {}
extension OCNRecord: ErasableRecord {}
extension CarrierCertificate: ErasableRecord {}
extension IdentityProviderRecord: ErasableRecord {}
