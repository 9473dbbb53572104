import Numbering
import Paxos
import Replication
import Wire

/// Turns a version and the one before it into an act, with only what one reader may see.
struct ActDescriber {
    let records: Records
    let reader: Caller

    /// Returns `nil` if the reader may not know of the change. `old` is also `nil` if no reachable node has it.
    func act(_ key: RegisterKey, from old: (any StoredRecord)?, to new: any StoredRecord, isFirst: Bool)
        -> AdministrativeAct?
    {
        let company = records.company(ofAuthor: new.provenance)
        let before = isFirst ? nil : old ?? new
        guard var act = describe(key, from: before, to: new, by: company) else { return nil }
        if new.provenance.operation == .eraseData {
            act.effect = new.provenance.source == Provenance.holdOverrideMark ? .erasedUnderHold : .erased
            act.entries = act.entries.map { .init(subject: $0.subject, changes: []) }
        } else if isFirst {
            act.effect = .added
        }
        let carriers: [OCN?] = act.carriers.isEmpty ? [nil] : act.overridden
        (act.provenance, act.company) = (records.visible(new.provenance, to: reader, actingOn: carriers), company)
        return act
    }

    private func describe(
        _ key: RegisterKey,
        from old: (any StoredRecord)?,
        to new: any StoredRecord,
        by company: String?
    ) -> AdministrativeAct? {
        switch new {
        case let new as NumberRecord: return number(old as? NumberRecord, new, by: company)
        case let new as OCNRecord:
            // An import adds thousands of carriers, blocks or area codes, and takes nothing from anybody.
            guard let old = old as? OCNRecord else { return act(.carrier(new.ocn)) }
            let isCounter = new.provenance.operation != .eraseData && Records.changes(from: old, to: new).isEmpty
            guard !isCounter || old == new else { return nil }
            var act = act(.carrier(new.ocn), changes(old, new), [new.ocn])
            if old.routing != new.routing { act.effect = .rerouted }
            if old.isActive != new.isActive { act.effect = new.isActive ? .reactivated : .deactivated }
            return act
        case let new as BlockRecord:
            guard let old = old as? BlockRecord else { return act(.block(new.prefix)) }
            let changes = changes(old, new).filter { $0.field != "status" }
            var act = act(.block(new.prefix), changes, old.holder == nil ? [] : [old.holder, new.holder])
            if old.routingNumber != new.routingNumber { act.effect = .rerouted }
            if old.holder != new.holder { act.effect = .transferred }
            return act
        case let new as AreaCodeRecord:
            guard let old = old as? AreaCodeRecord else { return act(.areaCode(new.areaCode)) }
            var act = act(.areaCode(new.areaCode), changes(old, new))
            if old.status != new.status { act.effect = new.status == .open ? .opened : .closed }
            return act
        case let new as Charter: return act(.companies, Records.changes(from: old as? Charter, to: new))
        case let new as PolicyRecord:
            // The first version sets every value, so show only those that differ from the defaults.
            let defaults = PolicyRecord(settings: ClusterPolicy().settings, provenance: new.provenance)
            let changes = Records.changes(from: old as? PolicyRecord ?? defaults, to: new)
            return old == nil && changes.isEmpty ? nil : act(.policy, changes)
        case let new as CountryRecord:
            return RegisterKeys.country(key).map { act(.plan(code: $0), changes(old as? CountryRecord ?? new, new)) }
        case let new as CarrierCertificate:
            var act = act(.certificate(new.ocn), changes(old as? CarrierCertificate, new), [new.ocn])
            if new.removedAt != nil { act.effect = .removed }
            return act
        case let new as IdentityProviderRecord:
            return confined(act(.identityProvider(new.ocn), changes(old as? IdentityProviderRecord, new), [new.ocn]))
        case let new as CustomerRecord: return confined(act(.customer(of: new.id.ocn), [], [new.id.ocn]))
        case let new as APIKeyRecord:
            guard let ocn = new.ocn else { return nil }
            let changes = records.administers(new, reader) ? access(old as? APIKeyRecord, new) : []
            var act = act(.apiKey(of: ocn), changes, [ocn])
            if new.revokedAt != nil { act.effect = .removed }
            return confined(act)
        case let new as AccountRecord:
            guard let ocn = new.ocn else { return nil }
            let old = old as? AccountRecord
            let changes = records.administers(new, reader) ? access(old, new) : []
            return confined(act(.account(of: ocn), changes, [old?.ocn, ocn]))
        case let new as FieldCatalog:
            let names = difference("fields", old as? FieldCatalog, new) { $0.fields.active.map(\.name).listed }
            return new.ocn == nil ? act(.fields, names) : confined(act(.fields, names, [new.ocn]))
        case let new as HookRecord: return hook(old as? HookRecord, new)
        case let new as MergerRecord where old == nil:
            return confined(act(.merger(from: new.scope.source), [], [new.scope.source, new.scope.target]))
        case let new as PortRecord:
            var act = act(.portOrder(new.id), [], [new.losing, new.gaining])
            if isOwnStep(new.provenance.operation, of: company, new.gaining, new.losing) { act.overridden = [] }
            return confined(act)
        case let new as PortReversalRecord:
            let states = difference("state", old as? PortReversalRecord, new, \.state.rawValue)
            var act = act(.reversal(new.id), states, [new.port.gaining, new.port.losing])
            let isParty = act.carriers.contains { has(company, $0) }
            if has(company, new.port.gaining) || isParty && new.state != .approved { act.overridden = [] }
            return confined(act)
        default: return nil
        }
    }

    private func number(_ old: NumberRecord?, _ new: NumberRecord, by company: String?) -> AdministrativeAct? {
        var act = act(.number(new.number), [], [old?.ocn, new.ocn])
        if act.carriers.isEmpty {
            // The number may last have been another member's.
            let isBarred = reader.enforcedBoundary.map { $0.company != company } ?? false
            guard !isBarred, records.mayReadHistory(of: .common, reader) else { return nil }
        } else if confined(act) == nil || act.carriers.allSatisfy({ has(company, $0) }) {
            return nil
        }
        guard let old else { return act }
        let changes = TableChange.between(old, new, for: reader)
        act.entries = [.init(subject: .number(new.number), changes: changes)]
        let routes = [NumberField.reachability, .routingNumber].map(\.name)
        if new.provenance.operation == .updateNumber, changes.contains(where: { routes.contains($0.field) }) {
            act.effect = .rerouted
        }
        if let port = new.port, isOwnStep(new.provenance.operation, of: company, port.gaining, port.losing) {
            act.overridden = []
        }
        return act
    }

    private func hook(_ old: HookRecord?, _ new: HookRecord) -> AdministrativeAct? {
        guard records.denial(of: .manageHooks, caller: reader, resource: .init(ocn: new.ocn)) == nil else { return nil }
        guard !records.bars(reader, from: new) else { return nil }
        // The rest of a URL often has a token.
        var changes = difference("host", old, new) { WebAddress($0.url)?.host ?? "" }
        if let old, new.state != .removed {
            if changes.isEmpty, old.url != new.url { changes = [TableChange(field: "url", old: nil, new: "changed")] }
            if old.secret != new.secret { changes.append(TableChange(field: "secret", old: nil, new: "changed")) }
            changes += difference("state", old, new, \.state.rawValue)
            changes += difference("events", old, new) { $0.kinds.map(\.rawValue).listed }
        }
        var act = act(.hook(new.id), changes, [new.ocn])
        if new.state == .removed { act.effect = .removed }
        return act
    }

    /// Whether a company took a step in a port that its own carrier could have taken.
    private func isOwnStep(_ operation: Operation, of company: String?, _ gaining: OCN, _ losing: OCN?) -> Bool {
        switch operation {
        case .requestPort, .refusePIN, .resubmitPort, .setRouting: has(company, gaining)
        case .approvePort, .rejectPort, .handOverNumber: has(company, losing)
        case .cancelPort, .disputePort, .restorePort: has(company, gaining) || has(company, losing)
        default: false
        }
    }

    private func has(_ company: String?, _ ocn: OCN?) -> Bool {
        company != nil && records.knownCharter?.company(of: ocn) == company
    }

    /// Keeps an act from all but those who are responsible for one of its carriers.
    private func confined(_ act: AdministrativeAct) -> AdministrativeAct? {
        act.carriers.contains { records.mayReadHistory(of: .init(ocn: $0), reader) } ? act : nil
    }

    private func changes<Record: AuditedRecord>(_ old: Record?, _ new: Record) -> [TableChange] {
        new.isReadable(by: reader) ? Records.changes(from: old?.visible(to: reader), to: new.visible(to: reader)) : []
    }

    /// Names an API key or account, and says how its access changed. Its own history has the rest.
    private func access<Record: AuditedRecord>(_ old: Record?, _ new: Record) -> [TableChange] {
        let fields = ["name", "role", "expiresAt"] + (old == nil ? [] : ["scopes", "disabled"])
        return changes(nil, new).filter { ["id", "mail"].contains($0.field) }
            + changes(old, new).filter { fields.contains($0.field) }
    }

    private func difference<Record>(_ field: String, _ old: Record?, _ new: Record, _ text: (Record) -> String)
        -> [TableChange]
    {
        let texts = [old.map(text), text(new)].map { $0 == "" ? nil : $0 }
        return texts[0] == texts[1] ? [] : [TableChange(field: field, old: texts[0], new: texts[1])]
    }

    private func act(_ subject: AdministrativeAct.Subject, _ changes: [TableChange] = [], _ carriers: [OCN?] = [])
        -> AdministrativeAct
    {
        var named = carriers.compactMap(\.self)
        if named.first == named.last { named = Array(named.prefix(1)) }
        return AdministrativeAct(
            entries: [.init(subject: subject, changes: changes)],
            carriers: named,
            overridden: named
        )
    }
}
