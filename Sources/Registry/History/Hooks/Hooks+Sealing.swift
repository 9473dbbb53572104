import Numbering
import Wire

/// A company that has a key delivers its own webhooks. That includes those from before sealing, because other nodes
/// can't read all that their events contain.
extension Hooks {
    private static let repairRule: String =
        "gets no events, because its company key is missing. Set its URL again and rotate its secret, or replace it"

    /// Returns the only nodes that deliver a webhook, or `nil` if any node does.
    package func senders(of id: String) -> [UInt16]? {
        guard let hook = records.tables.hook(id)?.record else { return nil }
        return hook.isSealed ? [] : deliverer(of: hook).map(records.senders)
    }

    func isDelivered(_ hook: HookRecord) -> Bool {
        hook.state == .active && refusalOfDelivery(hook) == nil
    }

    /// Whether no node can read a webhook's URL or secret.
    package func needsRepair(_ hook: HookRecord) -> Bool { hook.isSealed && otherCompany(delivering: hook) == nil }

    /// Says why this node doesn't deliver a webhook.
    package func note(about hook: HookRecord) -> String? {
        if needsRepair(hook) { return "This webhook \(Self.repairRule)." }
        return otherCompany(delivering: hook).map { "Only the nodes of \($0) deliver this webhook. Manage it there." }
    }

    func refusalOfDelivery(_ hook: HookRecord) -> Refusal? {
        if needsRepair(hook) { return .field(FieldError(field: "webhook", value: hook.id, rule: Self.repairRule)) }
        return otherCompany(delivering: hook).map { .sealed(company: $0) }
    }

    /// Returns a version without the order's reference, if that is sealed for companies other than the webhook's.
    package func shown(_ version: NumberVersion, to hook: HookRecord) -> NumberVersion {
        var version = version
        version.orderReference = version.orderReference?.unlessSealed
        if version.orderReference != nil, let parties = version.record.parties,
            let (gaining, losing) = records.tables.companies.keys?.readers(among: parties, ofPort: true),
            ![gaining.company, losing.company].contains(records.company(of: hook))
        {
            version.orderReference = nil
        }
        return version
    }

    /// Completes a decision that sets a URL or secret. A webhook for all carriers is sealed only if it names its company.
    func sealable(_ decision: Decision<HookRecord>) -> Decision<HookRecord> {
        guard case .write(var hook) = decision else { return decision }
        if hook.ocn == nil, let owner = keyedOwner(of: hook) { hook.company = owner.company }
        // A sealed value doesn't open in another field.
        if hook.formerSecret?.sealed.isSealed == true { hook.formerSecret = nil }
        return .write(hook)
    }

    private func keyedOwner(of hook: HookRecord) -> KeyDirectory.Holder? {
        records.tables.companies.keys?.holder(named: records.company(of: hook))
    }

    private func deliverer(of hook: HookRecord) -> KeyDirectory.Holder? {
        guard records.tables.companies.keys != nil, let key = RegisterKeys.key(hook: hook.id) else { return nil }
        let owner = keyedOwner(of: hook)
        return records.reader(of: key, preferring: owner) ?? owner
    }

    private func otherCompany(delivering hook: HookRecord) -> String? {
        deliverer(of: hook).flatMap { $0.company == records.nodeCompany ? nil : $0.company }
    }
}

extension HookRecord {
    fileprivate var isSealed: Bool { url.isSealed || secret.isSealed }
}
