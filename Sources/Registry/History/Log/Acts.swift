import Numbering
import Paxos
import Replication
import Wire

/// Says what a reader may know of a version that is in no history which it can open, such as the one in which an
/// administrator took its number or block, or one of a webhook.
struct Acts {
    struct Act {
        var entry: LogEntry
        /// The carriers in whose place the author acted. Asking for a port, as any carrier can, overrides none.
        let overridden: [OCN]
    }

    /// `carriers` had the record before and after. Unless it is public, only they and those who oversee them hear of it.
    private struct Facts {
        let subject: LogEntry.Subject
        var changes: [TableChange] = []
        var carriers: [OCN?] = []
        var isPublic: Bool = false
        var isOwnStep: Bool = false
        var name: String?
    }

    /// How many versions of a CO code are searched for its holder at some time.
    private static let codeVersions: UInt64 = 64

    let cluster: Cluster
    let records: Records
    let reader: Caller

    func act(_ key: RegisterKey, version number: UInt64) async -> Act? {
        let versions: [Version] = await records.registers.history(key, max(1, number - 1)...number)
        guard let version = versions.last, version.number == number, let type = RegisterKeys.recordType(of: key),
            let new = type.init(content: version.content),
            new.provenance.isByAdministrator || LogEntry.Subject(key) == nil
        else { return nil }
        // An earlier version that no reachable node has must not make every value look new.
        let old = number == 1 ? nil : type.init(content: versions[0].content)
        guard let facts = await facts(key, from: old, to: new) else { return nil }
        let carriers: [OCN] = facts.carriers.compactMap(\.self)
        guard
            facts.isPublic
                ? cluster.denial(to: reader) == nil
                : facts.carriers.contains(where: { records.mayReadHistory(of: .init(ocn: $0), reader) })
        else { return nil }
        let overridden: [OCN] = facts.isOwnStep ? [] : carriers
        let author = records.visible(new.provenance, to: reader, actingOn: carriers.isEmpty ? [nil] : overridden)
        let change = HistoryEntry(
            version: number,
            provenance: author,
            changes: new.provenance.operation == .eraseData ? [] : facts.changes,
            hash: version.hash,
            base: version.base,
            erasure: HistoryErasure(version),
            actorName: records.name(ofActor: author.actor, for: reader),
            portOutcome: (new as? NumberRecord).flatMap { PortOutcome(of: $0) }
        )
        let company: String? = new.provenance.isByAdministrator ? records.company(ofAuthor: new.provenance) : nil
        return Act(
            entry: LogEntry(subject: facts.subject, change: change, name: facts.name, company: company),
            overridden: overridden
        )
    }

    private func facts(_ key: RegisterKey, from old: (any StoredRecord)?, to new: any StoredRecord) async -> Facts? {
        func of(_ kind: LogEntry.Kind, _ ocn: OCN?, _ changes: [TableChange] = [], after former: OCN? = nil) -> Facts {
            Facts(subject: .other(kind, ocn?.description ?? ""), changes: changes, carriers: [former ?? ocn, ocn])
        }
        func shared<Record: AuditedRecord>(
            _ subject: LogEntry.Subject,
            _ old: Record?,
            _ new: Record,
            _ carriers: OCN?...
        )
            -> Facts?
        {
            let changes: [TableChange] = changes(old, new)
            return changes.isEmpty ? nil : Facts(subject: subject, changes: changes, carriers: carriers, isPublic: true)
        }
        switch new {
        case let new as NumberRecord:
            let old = old as? NumberRecord
            guard let holder = old?.ocn ?? new.ocn else { return nil }
            var facts = Facts(subject: .number(new.number), carriers: [holder, new.ocn ?? holder])
            facts.changes = TableChange.between(old, new, for: reader)
            facts.isOwnStep = new.port.map { isOwnStep(new.provenance, $0.gaining, $0.losing) } ?? false
            return facts
        case let new as BlockRecord:
            let old: BlockRecord? = old == nil ? await partOfCode(before: new) : old as? BlockRecord
            return shared(.block(new.prefix), old, new, old?.holder, old?.holder == nil ? nil : new.holder)
        case let new as OCNRecord: return shared(.carrier(new.ocn), old as? OCNRecord, new, new.ocn)
        case let new as AreaCodeRecord: return shared(.areaCode(new.areaCode), old as? AreaCodeRecord, new)
        case let new as Charter: return shared(.other(.companies, ""), old as? Charter, new)
        case let new as CountryRecord:
            return shared(.other(.country, String(key.text.dropFirst())), old as? CountryRecord, new)
        case let new as PolicyRecord:
            // The first version sets every value, so show only those that differ from the defaults.
            let defaults = PolicyRecord(settings: ClusterPolicy().settings, provenance: new.provenance)
            return shared(.other(.policy, ""), old as? PolicyRecord ?? defaults, new)
        case is MembershipAuthor:
            // An earlier author's proposal of the same membership has failed.
            guard let next = cluster.memberships.first(where: { RegisterKeys.key(authorOf: $0) == key }),
                let event = await cluster.event(of: next.epoch), event.author == new.provenance
            else { return nil }
            return Facts(subject: .other(.membership, "\(next.epoch)"), isPublic: true, name: event.summary)
        case let new as CarrierCertificate: return of(.certificate, new.ocn, changes(old as? CarrierCertificate, new))
        case let new as IdentityProviderRecord:
            let denial = records.denial(of: .manageIdentityProvider, caller: reader, resource: .init(ocn: new.ocn))
            return of(.identityProvider, new.ocn, denial == nil ? changes(old as? IdentityProviderRecord, new) : [])
        case let new as CustomerRecord: return of(.customer, new.id.ocn)
        case let new as APIKeyRecord: return new.ocn.map { of(.apiKey, $0) }
        case let new as AccountRecord: return new.ocn.map { of(.account, $0, after: (old as? AccountRecord)?.ocn) }
        case let new as FieldCatalog:
            let names = difference("fields", old as? FieldCatalog, new) { $0.fields.active.map(\.name).listed }
            var facts: Facts = of(.fields, new.ocn, names)
            facts.isPublic = new.ocn == nil
            return facts
        case let new as HookRecord:
            guard records.denial(of: .manageHooks, caller: reader, resource: .init(ocn: new.ocn)) == nil,
                !records.bars(reader, from: new)
            else { return nil }
            return Facts(subject: .other(.hook, new.id), changes: changes(old as? HookRecord, new), carriers: [new.ocn])
        // Nodes change the numbers of these three, so the numbers' histories don't name the administrator.
        case let new as MergerRecord where old == nil:
            return Facts(subject: .other(.merger, new.id.uuid), carriers: [new.scope.source, new.scope.target])
        case let new as PortRecord:
            let isOwn: Bool = isOwnStep(new.provenance, new.gaining, new.losing)
            return Facts(
                subject: .other(.portOrder, new.id.uuid),
                carriers: [new.losing, new.gaining],
                isOwnStep: isOwn
            )
        case let new as PortReversalRecord:
            let (gaining, losing) = (new.port.gaining, new.port.losing)
            return Facts(
                subject: .other(.portReversal, new.id.uuid),
                changes: difference("state", old as? PortReversalRecord, new, \.state.rawValue),
                carriers: [gaining, losing],
                isOwnStep: isAuthors(gaining, new.provenance)
                    || isAuthors(losing, new.provenance) && new.state != .approved
            )
        default: return nil
        }
    }

    /// Returns a new thousands-block as its CO code had it then.
    private func partOfCode(before block: BlockRecord) async -> BlockRecord? {
        let key: RegisterKey = RegisterKeys.key(block.prefix.wholeCode)
        guard block.prefix.thousandsDigit != nil, let last = records.registers.local(key)?.version.number else {
            return nil
        }
        let code: BlockRecord? = await records.registers.history(key, last - min(last - 1, Self.codeVersions)...last)
            .compactMap { BlockRecord(content: $0.content) }.last { $0.updatedAt <= block.updatedAt }
        guard let code, code.holder != nil,
            code.holder != block.holder || ![nil, code.routingNumber].contains(block.routingNumber)
        else { return nil }
        var part: BlockRecord = block
        (part.holder, part.companyType, part.routingNumber) = (code.holder, code.companyType, code.routingNumber)
        return part
    }

    /// Whether an administrator took a step in a port that a carrier of its own company could have taken.
    private func isOwnStep(_ author: Provenance, _ gaining: OCN, _ losing: OCN?) -> Bool {
        switch author.operation {
        case .requestPort, .refusePIN, .resubmitPort, .setRouting: isAuthors(gaining, author)
        case .approvePort, .rejectPort, .handOverNumber: isAuthors(losing, author)
        case .cancelPort, .disputePort, .restorePort: isAuthors(gaining, author) || isAuthors(losing, author)
        default: false
        }
    }

    private func isAuthors(_ ocn: OCN?, _ author: Provenance) -> Bool {
        records.company(ofAuthor: author).map { $0 == records.knownCharter?.company(of: ocn) } ?? false
    }

    private func changes<Record: AuditedRecord>(_ old: Record?, _ new: Record) -> [TableChange] {
        new.isReadable(by: reader) ? Records.changes(from: old?.visible(to: reader), to: new.visible(to: reader)) : []
    }

    private func changes(_ old: HookRecord?, _ new: HookRecord) -> [TableChange] {
        // The rest of a URL often has a token.
        let host: [TableChange] = difference("host", old, new) { WebAddress($0.url)?.host ?? "" }
        guard let old else { return host }
        let state: [TableChange] = difference("state", old, new, \.state.rawValue)
        guard new.state != .removed else { return state }
        let hidden = [("url", host.isEmpty && old.url != new.url), ("secret", old.secret != new.secret)]
        return host + hidden.filter(\.1).map { TableChange(field: $0.0, old: nil, new: "changed") } + state
            + difference("events", old, new) { $0.kinds.map(\.rawValue).listed }
    }

    private func difference<Record>(_ field: String, _ old: Record?, _ new: Record, _ text: (Record) -> String)
        -> [TableChange]
    {
        let texts: [String?] = [old.map(text), text(new)].map { $0 == "" ? nil : $0 }
        return texts[0] == texts[1] ? [] : [TableChange(field: field, old: texts[0], new: texts[1])]
    }
}
