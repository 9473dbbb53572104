import Numbering

/// A record that can lose something when it changes.
protocol PreviewedRecord: RegistryRecord {
    /// The record's name in a preview.
    var previewName: String { get }

    /// Returns the record's fields. A field that only some versions have counts as empty in the others.
    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact]

    /// Whether the record's values are only left over, as those of a number that is available again.
    func hasNothingToLose(at now: Timestamp) -> Bool

    /// Returns the one change to show if this version passes an earlier one's values on to other records.
    func replacement(of old: any PreviewedRecord) -> ChangePreview.Change?
}

extension PreviewedRecord {
    func hasNothingToLose(at now: Timestamp) -> Bool { false }
    func replacement(of old: any PreviewedRecord) -> ChangePreview.Change? { nil }
}

extension [RecordFact] {
    /// Applies the caller's API key scopes, so that a key that can only write doesn't read values through a preview.
    fileprivate func limited(to caller: Caller, reading operation: Numbering.Operation) -> [RecordFact] {
        guard !caller.hasScope(operation) else { return self }
        return map { fact in
            var fact = fact
            if fact.visibility == .shown { fact.visibility = .secret }
            return fact
        }
    }
}

// MARK: - Numbers and ports

extension NumberRecord: PreviewedRecord {
    /// The fields that the registry keeps for itself, which are nobody's loss.
    private static let bookkeeping: Set<NumberField> = [
        .id, .gusi, .createdAt, .updatedAt, .stateUntil, .portedFrom, .originalOCN,
    ]

    var previewName: String { number.description }

    func hasNothingToLose(at now: Timestamp) -> Bool { isAvailable(at: now) }

    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact] {
        // Only the registry changes a hold. To a carrier that gives the number away, it would look like a loss.
        let record: NumberRecord = caller.oversees(ocn) ? settled(at: now) : settled(at: now).withoutHold
        return record.storedFacts(for: caller).limited(to: caller, reading: .showNumber)
    }

    private func storedFacts(for caller: Caller) -> [RecordFact] {
        let fields = NumberField.allCases.filter { !Self.bookkeeping.contains($0) && $0.access != .secret }.map {
            field in
            // A certificate chain is too long to be shown.
            let visibility: RecordFact.Visibility = field == .certificate ? .secret : .shown
            return RecordFact(
                field.name,
                text(of: field),
                field.isVisible(to: caller, in: self) ? visibility : .unlisted,
                rank: field == .state ? stateRank : nil
            )
        }
        let portFact = RecordFact(
            "port",
            port.flatMap { $0.state == .completed ? nil : $0.state.rawValue },
            shows(.port, to: caller) ? .shown : .unlisted,
            rank: port?.isOpen == true || port?.state == .completed ? 1 : 0
        )
        let isResponsible = caller.administers(ocn) || caller.isCarrier(ocn) || caller.isServed(with: self)
        let secrets = [
            RecordFact(NumberField.pin.name, hash: pin?.hash),
            RecordFact(NumberField.password.name, hash: password),
            RecordFact(NumberField.accessCode.name, hash: accessCode?.hash),
            RecordFact(name: "contacts", items: contacts.addresses.map { "\($0)" }),
        ]
        return fields
            + custom.map { RecordFact($0.key, $0.text, shows($0.handling.privacy, to: caller) ? .shown : .unlisted) }
            + [portFact]
            + secrets.map {
                RecordFact(name: $0.name, items: $0.items, visibility: isResponsible ? .secret : .unlisted)
            }
    }

    private var stateRank: Int {
        switch state {
        case .assigned, .intermediate, .administrative: 3
        case .reserved, .suspended: 2
        case .quarantined: 1
        case .aging, .available: 0
        }
    }
}

extension PortRecord: PreviewedRecord {
    var previewName: String { "port order \(id.uuid)" }

    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact] {
        let remaining = (asked + agreed).sorted().filter { number in
            if case .left = fate(of: number) { false } else { true }
        }
        let facts = [
            RecordFact(name: "numbers", items: remaining.map(\.description)), RecordFact("dueAt", dueAt.description),
        ]
        return facts.limited(to: caller, reading: .listPorts)
    }
}

extension PortReversalRecord: PreviewedRecord {
    var previewName: String { "\(numbers.count) number\(numbers.count == 1 ? "" : "s") of port reversal \(id.uuid)" }

    /// An approval commits to moving the numbers, although they move after a dry run has ended.
    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact] {
        [RecordFact("ocn", (state == .approved || state == .completed ? port.losing : port.gaining).description)]
    }
}

// MARK: - Reference data

extension HookRecord: PreviewedRecord {
    var previewName: String { "webhook \(id)" }

    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact] {
        [
            RecordFact("url", url.unlessSealed), RecordFact(name: "kinds", items: kinds.map(\.rawValue)),
            RecordFact("state", state.rawValue, rank: state == .active ? 2 : state == .removed ? 0 : 1),
            RecordFact("secret", hash: secret),
        ]
    }
}

extension AuditedRecord {
    /// The fields of the record's history, which are all that a caller can read of its earlier versions.
    func facts(for caller: Caller, at now: Timestamp) -> [RecordFact] {
        guard caller.enforcedBoundary == nil || isReadable(by: caller) else { return [] }
        let counters: Set<String> = ["wrongPasswords", "lockedUntil", "sessionGeneration", "verified", "lastUsedAt"]
        let fields = zip(auditedFields, visible(to: caller).auditedFields).filter { !counters.contains($0.0.name) }
        let facts = fields.map { (field, seen) -> RecordFact in
            switch field.name {
            case "status":
                RecordFact("status", field.value, rank: field.value == "active" || field.value == "open" ? 1 : 0)
            case "disabled":
                RecordFact("status", field.value == "yes" ? "disabled" : "enabled", rank: field.value == "yes" ? 0 : 1)
            case "removed", "removedAt": RecordFact("status", field.value == nil ? "active" : "removed")
            case "revokedAt": RecordFact("status", field.value == nil ? "active" : "revoked")
            default: RecordFact(field.name, field.value, seen.value == field.value ? .shown : .secret)
            }
        }
        let secrets = auditedSecrets.map { RecordFact($0.name, hash: $0.hash) }
        // A history doesn't list passkeys.
        let passkeys = (self as? AccountRecord).map { account in
            [
                RecordFact(name: "passkeys", items: account.passkeys.map { "\($0.id)" }, visibility: .secret),
                RecordFact("recoveryCode", hash: account.recoveryCode),
            ]
        }
        return (facts + secrets + (passkeys ?? [])).limited(to: caller, reading: .readHistory)
    }
}

extension BlockRecord: PreviewedRecord {
    var previewName: String { "block \(prefix.written)" }

    func replacement(of old: any PreviewedRecord) -> ChangePreview.Change? {
        guard let succession, (old as? BlockRecord)?.isFree == false else { return nil }
        let successors = succession.successors.map(\.block.written).joined(separator: ", ")
        return .init(field: "block", old: prefix.written, new: successors, isLoss: true)
    }
}

extension AreaCodeRecord: PreviewedRecord {
    var previewName: String { "area code \(areaCode)" }
}

extension OCNRecord: PreviewedRecord {
    var previewName: String { "OCN \(ocn)" }
}

extension CarrierCertificate: PreviewedRecord {
    var previewName: String { "certificate \(certificate.fingerprintText)" }
}

extension IdentityProviderRecord: PreviewedRecord {
    var previewName: String { "identity provider of \(ocn)" }
}

extension CustomerRecord: PreviewedRecord {
    var previewName: String { "customer \(id)" }
}

extension APIKeyRecord: PreviewedRecord {
    var previewName: String { "API key \(id)" }
}

extension AccountRecord: PreviewedRecord {
    var previewName: String { "account \(mail.text)" }
}

extension PolicyRecord: PreviewedRecord {
    var previewName: String { "policy" }
}
