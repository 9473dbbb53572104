/// When and how an API key ends. This is all that the keys that descend from it depend on.
package struct APIKeyEnd: Hashable, Sendable {
    package var revokedAt: Timestamp?
    /// See `APIKeyRecord.revokedBy`.
    package var revokedBy: String?
    package var expiresAt: Timestamp?

    package init(revokedAt: Timestamp? = nil, revokedBy: String? = nil, expiresAt: Timestamp? = nil) {
        self.revokedAt = revokedAt
        self.revokedBy = revokedBy
        self.expiresAt = expiresAt
    }
}

extension APIKeyRecord {
    /// The ID of the API key that revoked this one, or `nil` if this key is not revoked or a person revoked it.
    package var revokedBy: String? {
        guard revokedAt != nil, provenance.operation == .manageAPIKeys, provenance.actor.hasPrefix(Self.actorPrefix)
        else { return nil }
        return String(provenance.actor.dropFirst(Self.actorPrefix.count))
    }

    package var end: APIKeyEnd { APIKeyEnd(revokedAt: revokedAt, revokedBy: revokedBy, expiresAt: expiresAt) }

    /// Returns this API key as the revocations of its makers leave it.
    ///
    /// A key is revoked with any of its makers. The exception is a rotation: a key that revokes one of its own makers
    /// takes that maker's place, together with its descendants. The maker's record alone therefore decides who survives,
    /// and a key can't get away from a maker without revoking it.
    ///
    /// `end` returns `nil` for a maker that has not replicated to this node yet, which counts as valid.
    package func settled(under end: (String) -> APIKeyEnd?) -> APIKeyRecord {
        guard revokedAt == nil else { return self }
        var replaced: Set<String> = []
        for (index, maker) in makers.enumerated() {
            guard let ending = end(maker), let time = ending.revokedAt else { continue }
            let nearer = [id] + makers[..<index]
            guard let successor = nearer.firstIndex(where: { $0 == ending.revokedBy }) else {
                var record = self
                record.revokedAt = time
                return record
            }
            replaced.formUnion(makers[successor...index])
        }
        return detached(from: replaced, under: end)
    }

    /// Returns this API key without some of its makers. The key still expires no later than they would have.
    func detached(from former: Set<String>, under end: (String) -> APIKeyEnd?) -> APIKeyRecord {
        var record = self
        record.makers.removeAll { former.contains($0) }
        record.expiresAt = expiration(under: { former.contains($0) ? end($0) : nil })
        return record
    }

    /// Returns when this API key or one of its makers expires, whichever is first.
    package func expiration(under end: (String) -> APIKeyEnd?) -> Timestamp? {
        ([expiresAt] + makers.map { end($0)?.expiresAt }).compactMap { $0 }.min()
    }
}
