import Numbering
import Replication

extension Records {
    /// Returns the member that a webhook belongs to. There is none without approvals.
    func company(of hook: HookRecord) -> String? {
        guard let charter = knownCharter, tables.policy.requiresApproval else { return nil }
        if let ocn = hook.ocn { return charter.company(of: ocn) }
        let name = hook.company ?? author(named: hook.madeBy).flatMap { charter.company(of: $0) }
        return name.flatMap { charter[$0]?.name }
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

    /// Whether another company's administrator created or last changed a member's webhook, which may thus lead anywhere.
    func isPlanted(_ hook: HookRecord) -> Bool {
        let change = hook.provenance
        guard change.role == .systemAdministrator, change.operation == .manageHooks, !change.isByNode,
            let owner = records.company(of: hook), let author = records.company(ofAuthor: change)
        else { return false }
        return author != owner
    }

    /// Pauses the planted webhooks, so that their owners see it and can enable them again.
    package func pausePlanted() async {
        for hook in records.tables.hooks where hook.record.state == .active && isPlanted(hook.record) {
            // This node may have missed that a carrier has changed companies, or that approvals are off.
            guard records.status.isQuorumReachable, (try? await records.charter()) != nil,
                (try? await records.requiresApproval()) == true, isPlanted(hook.record)
            else { continue }
            var request = records.ownRequest
            request.expectedVersion = hook.version
            _ = await change(hook.record.id, HookEdit(state: .paused), request)
        }
    }
}

extension HookRecord {
    /// Why the registry itself has paused the webhook, if it has.
    package var pauseReason: String? {
        guard state == .paused, provenance.isByNode, provenance.operation == .manageHooks else { return nil }
        return
            "Paused because another company's administrator created or last changed it. Enable it only if the URL is yours."
    }
}
