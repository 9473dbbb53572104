import Numbering
import Replication

extension Records {
    private static let namedHooks: Int = 20

    /// Returns the company that a webhook belongs to, which may have left. The founder answers for one of unknown origin.
    func company(of hook: HookRecord) -> String? {
        guard let charter = knownCharter else { return nil }
        return hook.ocn == nil ? creatingCompany(of: hook) ?? charter.founder : charter.company(of: hook.ocn)
    }

    /// Returns the company that created a webhook for all carriers. An older record names only the person or API key.
    func creatingCompany(of hook: HookRecord) -> String? {
        guard hook.ocn == nil else { return nil }
        return hook.company ?? author(named: hook.madeBy).flatMap { knownCharter?.company(of: $0) }
    }

    /// Whether an active webhook may lead anywhere, because another company's administrator was the last to save it,
    /// or nobody knows whose it is.
    func needsAdoption(_ hook: HookRecord) -> Bool {
        guard hook.state == .active, let owner = company(of: hook) else { return false }
        let change = hook.provenance
        guard change.operation == .manageHooks, let author = company(ofAuthor: change) else {
            return change.source == HookRecord.unadoptedMark || hook.ocn == nil && creatingCompany(of: hook) == nil
        }
        return change.role == .systemAdministrator && author != owner
    }

    /// Names the webhooks that approvals would pause.
    var adoptionWarning: String? {
        let hooks = tables.hooks.map(\.record).filter(needsAdoption)
        guard !hooks.isEmpty else { return nil }
        let names = hooks.prefix(Self.namedHooks).map { "\($0.id) of \(company(of: $0) ?? "")" }
        let rest = hooks.count > names.count ? " and \(hooks.count - names.count) more" : ""
        return """
            Approvals pause these webhooks, because their own company was not the last to save them: \(names.listed)\(rest). \
            Events during a pause are lost. Each owner should first check the URL, and then adopt the webhook on its page \
            or with 'e164 hook update ID --state active'.
            """
    }

    /// Whether approvals keep an administrator from a webhook, because it is another member's.
    func bars(_ caller: Caller, from hook: HookRecord) -> Bool {
        caller.enforcedBoundary.map { ![nil, $0.company].contains(company(of: hook)) } ?? false
    }
}

/// With approvals on, no company's webhook gets another member's events.
extension Hooks {
    /// Whether an event concerns the company of a webhook for all carriers, or a carrier of no member.
    package func admits(_ event: NumberEvent, to hook: HookRecord) -> Bool {
        guard hook.ocn == nil, let charter = records.knownCharter, records.tables.policy.requiresApproval else {
            return true
        }
        let overseen = [nil, records.company(of: hook)]
        return event.carriers.contains { overseen.contains(charter.company(of: $0)) }
    }

    /// Whether a webhook must get no events, even if it is not paused yet.
    func isUntrusted(_ hook: HookRecord, withApprovals: Bool? = nil) -> Bool {
        guard let owner = records.company(of: hook) else { return false }
        return records.knownCharter?[owner] == nil
            || (withApprovals ?? records.tables.policy.requiresApproval) && records.needsAdoption(hook)
    }

    /// Whether the caller's company must save a webhook, so that approvals don't pause it.
    package func awaitsAdoption(_ hook: HookRecord, by caller: Caller) -> Bool {
        records.needsAdoption(hook) && records.company(of: hook) == records.knownCharter?.company(of: caller)
    }

    /// Pauses the untrusted webhooks, so that their owners see it and can enable them again.
    package func pauseUntrusted() async {
        for hook in records.tables.hooks where hook.record.state == .active && isUntrusted(hook.record) {
            // This node may have missed a change to the companies, or that approvals are off.
            guard records.status.isQuorumReachable, (try? await records.charter()) != nil,
                let isOn = try? await records.requiresApproval(), isUntrusted(hook.record, withApprovals: isOn)
            else { continue }
            var request = records.ownRequest
            request.expectedVersion = hook.version
            _ = try? await change(hook.record.id, HookEdit(state: .paused), request)
        }
    }
}

extension HookRecord {
    /// The source of an erasure of a webhook that needed adoption. The erasure hides who saved it last.
    static let unadoptedMark: String = "unadopted"

    /// Why the registry itself has paused the webhook, if it has.
    package var pauseReason: String? {
        guard state == .paused, provenance.isByNode, provenance.operation == .manageHooks else { return nil }
        return
            "Paused because its own company was not the last to save it, or has left the cluster. Enable it only if the URL is yours."
    }
}
