/// A record that erasure rules apply to. Every record has at least an actor to erase.
public protocol ErasableRecord: RegistryRecord {
    /// Removes what a rule names from the record's own fields. Doing it twice must be the same as doing it once.
    mutating func eraseFields(by rule: ErasureRule)

    /// Ends a credential whose owner was just erased, so that a new account at the same address can't revive it.
    mutating func endIfOwnerErased(at time: Timestamp)
}

extension ErasableRecord {
    public mutating func eraseFields(by rule: ErasureRule) {}

    public mutating func endIfOwnerErased(at time: Timestamp) {}

    /// Applies the rules that reach this version, and returns the subjects of those that removed something.
    @discardableResult
    public mutating func erase(by rules: [ErasureRule], version: UInt64) -> Set<ErasureRule.Subject> {
        var subjects: Set<ErasureRule.Subject> = []
        for rule in rules where version <= rule.through {
            let before = self
            if rule.removes(address: provenance.actor) { provenance.actor = MailAddress.erased.text }
            eraseFields(by: rule)
            if self != before { subjects.insert(rule.subject) }
        }
        return subjects
    }

    /// Returns the version that follows this one and orders an erasure.
    ///
    /// The request is not added to the record's recent requests, because repeating it finds nothing left to erase.
    public func successor(ordering rules: [ErasureRule], version: UInt64, _ context: CommandContext) -> Self {
        var record = self
        record.erase(by: rules, version: version)
        record.provenance = context.provenance(of: .eraseData, after: provenance)
        record.endIfOwnerErased(at: record.provenance.time)
        return record
    }
}

// MARK: - Records with personal data

extension NumberRecord: ErasableRecord {
    public mutating func eraseFields(by rule: ErasureRule) {
        switch rule.subject {
        case .formerSubscribers:
            if rule.carrier == nil || rule.carrier == ocn { self = publicFacts }
        case .portDetails:
            let isParty = rule.carrier == nil || rule.carrier == port?.gaining || rule.carrier == port?.losing
            if isParty { port?.details = PortDetails.none }
        case .customer, .portOrder, .account, .emailAddress:
            break
        }
    }

    /// Copies only the fields to keep, so that a field added later is erased unless it is listed here.
    private var publicFacts: NumberRecord {
        var record = emptied(id: id, gusi: gusi, state: state, ocn: ocn, at: createdAt)
        record.stateUntil = stateUntil
        record.locks = locks
        record.portedFrom = portedFrom
        record.allocatedBy = allocatedBy
        record.type = type
        record.altSPID = altSPID
        record.routingNumber = routingNumber
        record.gainingRoutingNumber = gainingRoutingNumber
        // The revocation list is built from the certificates of earlier versions.
        record.certificate = certificate
        record.sessionGeneration = sessionGeneration
        record.port = port
        record.port?.details = PortDetails.none
        if provenance.role == .customer { record.provenance.actor = MailAddress.erased.text }
        return record
    }
}

extension CustomerRecord: ErasableRecord {
    /// No other customer has an empty name.
    public var isErased: Bool { name.isEmpty }

    public mutating func eraseFields(by rule: ErasureRule) {
        guard rule.subject == .customer else { return }
        self = CustomerRecord(id: id, name: "", isRemoved: isRemoved, provenance: provenance, requests: requests)
    }
}

extension PortOrderRecord: ErasableRecord {
    public mutating func eraseFields(by rule: ErasureRule) {
        guard rule.subject == .portOrder else { return }
        details = .none
        reference = nil
        remarks = nil
        answer = nil
        pin?.hash = nil
        if provenance.role == .customer { provenance.actor = MailAddress.erased.text }
    }
}

extension AccountRecord: ErasableRecord {
    /// No other account has an empty name.
    public var isErased: Bool { name.isEmpty }

    /// The address stays, because it is the record's key.
    public mutating func eraseFields(by rule: ErasureRule) {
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
    public mutating func eraseFields(by rule: ErasureRule) {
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

    public mutating func endIfOwnerErased(at time: Timestamp) {
        if holder == .account(.erased), endedAt == nil { endedAt = time }
    }
}

extension APIKeyRecord: ErasableRecord {
    public mutating func eraseFields(by rule: ErasureRule) {
        if let text = owner?.text, rule.removes(address: text) { owner = .erased }
    }

    public mutating func endIfOwnerErased(at time: Timestamp) {
        if owner == .erased, revokedAt == nil { revokedAt = time }
    }
}

extension HookRecord: ErasableRecord {
    public mutating func eraseFields(by rule: ErasureRule) {
        if rule.removes(address: madeBy) { madeBy = MailAddress.erased.text }
    }
}

extension BlockRequestRecord: ErasableRecord {
    public mutating func eraseFields(by rule: ErasureRule) {
        if let text = account?.text, rule.removes(address: text) { account = .erased }
    }
}

extension BlockRecord: ErasableRecord {}
extension AreaCodeRecord: ErasableRecord {}
extension OCNRecord: ErasableRecord {}
extension CarrierCertificate: ErasableRecord {}
extension IdentityProviderRecord: ErasableRecord {}
