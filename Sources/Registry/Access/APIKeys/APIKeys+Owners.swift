import Numbering

/// An API key works only while its owner may have it.
extension APIKeys {
    /// Whether a key that is neither revoked nor expired is refused because of its owner.
    package func isStopped(_ key: APIKeyRecord) -> Bool {
        key.isUsable(at: records.now)
            && key.owner.flatMap { records.tables.account($0) }.map { !key.isBacked(by: $0.record) } == true
    }

    /// Makes the caller the owner of a key.
    @discardableResult
    package func adopt(_ id: String, _ request: RegistryRequest) async throws(RequestFailure) -> Versioned<APIKeyRecord>
    {
        let adopt = try command(id, request.caller, decide: AdoptAPIKey(context: records.context(request)).decide)
        return try await records.run(records.guardingAccess(adopt, by: request.caller, carrier: { $0.ocn }))
    }
}

extension Registry {
    /// Returns what a person has set up and the caller manages: valid API keys, and webhooks, also those of the keys.
    package func belongings(of mail: MailAddress, visibleTo caller: Caller) -> (
        keys: [APIKeyRecord], hooks: [HookRecord]
    ) {
        let keys: [APIKeyRecord] = ((try? apiKeys.list(visibleTo: caller)) ?? []).map(\.record).filter {
            $0.owner == mail
        }
        let makers = Set([mail.text] + keys.map(\.caller.actor))
        let hooks: [HookRecord] = ((try? hooks.list(visibleTo: caller)) ?? []).map(\.record)
        return (keys.filter { $0.isUsable(at: records.now) }, hooks.filter { makers.contains($0.madeBy) })
    }
}
