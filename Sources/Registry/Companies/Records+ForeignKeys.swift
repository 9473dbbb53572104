import Numbering

/// An API key that one company created for another's carrier lets the creator act as that carrier. It can't be ended
/// automatically, because a founder often hands out the keys that the others' systems run on.
extension Records {
    /// Returns the IDs of a company's working API keys that descend from another company's credentials.
    package func foreignKeys(of company: String) -> [String] {
        guard let charter = knownCharter else { return [] }
        return tables.apiKeys.map(\.record).filter { key in
            guard charter.company(of: key.ocn) == company, let known = tables.knownAPIKey(key.id),
                (try? tables.caller(of: known, at: now)) != nil
            else {
                return false
            }
            let creators =
                key.makers.map { tables.apiKey($0)?.record.caller } + [
                    key.owner.flatMap { tables.account($0)?.record.caller }
                ]
            return creators.compactMap { $0.flatMap { charter.company(of: $0) } }.contains { $0 != company }
        }.map(\.id).sorted()
    }

    /// Names the companies that approvals don't protect yet.
    var foreignKeyWarning: String? {
        let names = (knownCharter?.companies ?? []).map(\.name).filter { !foreignKeys(of: $0).isEmpty }
        guard !names.isEmpty else { return nil }
        return
            "Another company created API keys for the carriers of \(names.listed), and can use them until they are revoked. Each owner's Home page names them."
    }
}
