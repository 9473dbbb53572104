import Numbering

extension Records {
    /// Returns the company that a webhook belongs to, which may have left. The founder answers for one of unknown origin.
    func company(of hook: HookRecord) -> String? {
        guard let charter = knownCharter else { return nil }
        return hook.ocn == nil ? tables.creatingCompany(of: hook) ?? charter.founder : charter.company(of: hook.ocn)
    }

    /// Whether an administrator is kept from a webhook, because it is another member's.
    func bars(_ caller: Caller, from hook: HookRecord) -> Bool {
        caller.enforcedBoundary.map { ![nil, $0.company].contains(company(of: hook)) } ?? false
    }
}

extension ReferenceData {
    /// Returns the company that created a webhook for all carriers. An older record names only the person or API key.
    func creatingCompany(of hook: HookRecord) -> String? {
        guard hook.ocn == nil else { return nil }
        return hook.company ?? author(named: hook.madeBy).flatMap { companies.charter?.record.company(of: $0) }
    }
}

/// No company's webhook gets another member's events.
extension Hooks {
    /// Whether an event concerns the company of a webhook for all carriers, or a carrier of no member.
    package func admits(_ event: NumberEvent, to hook: HookRecord) -> Bool {
        guard hook.ocn == nil, let charter = records.knownCharter else { return true }
        let overseen = [nil, records.company(of: hook)]
        return event.carriers.contains { overseen.contains(charter.company(of: $0)) }
    }
}
