import Formats
import Numbering

struct Key {
    var scopes: Set<String>
    var expiresAt: Timestamp?
    var isRevoked: Bool
    /// The account that made the key. The key stops working when that account is disabled.
    let owner: String?
    /// The key that made this one, that key's maker, and so on. It stops working with any of them, too.
    var makers: [String]
}

/// What API keys can grant, and which of them end together.
extension Oracle {
    func isValid(_ key: Key) -> Bool {
        if let owner = key.owner, accounts[owner]?.isDisabled == true { return false }
        return ([key] + key.makers.compactMap { keys[$0] }).allSatisfy {
            !$0.isRevoked && now <= $0.expiresAt ?? .latest
        }
    }

    /// The client's key and its makers, or nothing for a session.
    private func lineage(of client: Client) -> [String] {
        guard let id = client.id, let key = keys[id] else { return [] }
        return [id] + key.makers
    }

    func learnKey(_ exchange: Exchange) -> Client? {
        let reply = exchange.reply
        guard let id = reply["id"], let party = Self.party(in: reply) else { return nil }
        checkAuthority(over: reply["ocn"], exchange)
        let former = keys[id]
        let key = Key(
            scopes: Set(reply.json?["scopes"]?.elements?.compactMap(\.string) ?? []),
            expiresAt: reply["expiresAt"].flatMap { Timestamp($0) },
            isRevoked: reply["revokedAt"] != nil,
            owner: reply["owner"],
            makers: former?.makers ?? lineage(of: exchange.client)
        )
        if let maker = exchange.client.id.flatMap({ keys[$0] }) {
            if !key.scopes.subtracting(former?.scopes ?? []).isSubset(of: maker.scopes) {
                report(.escalation("more rights"), "", about: id, exchange.client.name)
            }
            let limit = max(maker.expiresAt ?? .latest, former.map { $0.expiresAt ?? .latest } ?? .epoch)
            if key.expiresAt ?? .latest > limit {
                report(.escalation("a longer life"), "", about: id, exchange.client.name)
            }
        }
        keys[id] = key
        return reply["token"].map { token in
            let name = "key \(id) of \(reply["ocn"] ?? "the registry")"
            return Client(name: name, token: token, party: party, isManager: reply["role"] == "ocnManager", id: id)
        }
    }

    /// The descendants of a revoked key that stay valid, each with the makers that it loses, and those that don't.
    private func fates(in exchange: Exchange) -> (kept: [String: [String]], revoked: Set<String>) {
        let (id, lineage) = (exchange.subject, lineage(of: exchange.client))
        let descendants = keys.filter { $0.value.makers.contains(id) && !$0.value.isRevoked }
        if exchange.request.route.hasSuffix("/revoke-only") { return (descendants.mapValues { _ in [id] }, []) }
        var kept: [String: [String]] = [:]
        // In a rotation, the successor takes the place of the key that it revokes.
        if let place = lineage.firstIndex(of: id), place > 0 {
            for (other, key) in descendants where other == lineage[0] || key.makers.contains(lineage[0]) {
                kept[other] = Array(lineage[1...place])
            }
        }
        return (kept, Set(descendants.keys).subtracting(kept.keys))
    }

    /// A revocation and its dry run list exactly the keys that are revoked and kept.
    func checkRevocationLists(_ exchange: Exchange) {
        guard exchange.reply.json?["revokedKeys"] != nil, !exchange.reply.isReplay else { return }
        let (kept, revoked) = fates(in: exchange)
        for (name, expected) in [("keptKeys", Set(kept.keys)), ("revokedKeys", revoked)] {
            let listed = Set(exchange.reply.json?[name]?.elements?.compactMap { $0["id"]?.string } ?? [])
            guard listed != expected else { continue }
            report(.revocation("listed the wrong \(name)"), "Expected \(expected.sorted()).", about: exchange.subject)
        }
    }

    func learnRevocation(_ exchange: Exchange) {
        let id = exchange.subject
        checkAuthority(over: exchange.reply["ocn"], exchange)
        if exchange.request.route.hasSuffix("/revoke-only"), exchange.party != .administrator,
            lineage(of: exchange.client).contains(id)
        {
            report(.revocation("let a key free the keys that it ends with"), "", about: id, exchange.client.name)
        }
        let (kept, revoked) = fates(in: exchange)
        for (other, lost) in kept {
            let expirations = ([other] + lost).compactMap { keys[$0]?.expiresAt }
            keys[other]?.expiresAt = expirations.min()
            keys[other]?.makers.removeAll { lost.contains($0) }
        }
        for other in revoked.union([id]) { keys[other]?.isRevoked = true }
    }

    /// Checks a request with a key that should have outlived a revocation a moment ago.
    func checkSurvivor(_ client: Client, _ reply: Reply) {
        guard accepts(client), reply.status == 401 else { return }
        report(.revocation("locked out a key that it should have kept"), "", about: client.id ?? client.name)
    }
}
