import Numbering
import Wire

/// A revoked API key, and what became of the keys that descend from it.
public struct APIKeyRevocation: Sendable {
    package let key: Versioned<APIKeyRecord>
    /// The descendants that were revoked with the key.
    package let revoked: [APIKeyRecord]
    /// The descendants that no longer depend on the key.
    package let kept: [APIKeyRecord]

    package var isReplay: Bool { key.isReplay }
}

extension APIKeys {
    /// Permanently revokes an API key. Other nodes apply the revocation shortly afterward.
    ///
    /// The keys that descend from it are revoked too, apart from the caller's own key and its descendants. With
    /// `keepingKeys`, all of them stay valid. If the result is unknown, a retry finishes the work.
    @discardableResult
    package func revoke(
        _ id: String,
        keepingKeys: Bool = false,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> APIKeyRevocation {
        let request = request.proposing
        let caller = request.caller
        let revoke = RevokeAPIKey(context: records.context(request), id: id, keepsKeys: keepingKeys)
        let command = try await records.approved(
            self.command(id, caller) { revoke.decide(current: $0, version: $1) },
            or: .revokeKey(id, keepingKeys: keepingKeys),
            request
        )
        // Keys that are kept must leave first, because no node accepts them once their maker is revoked.
        let detached = keepingKeys ? try await detachDescendants(before: command, caller) : []
        return try await self.revoke(id, with: command, after: detached, caller)
    }

    /// Returns the descendants that are not stored as revoked.
    ///
    /// A key that this node has not heard of yet is missed. It still names its revoked maker, so authentication refuses
    /// it, even if the caller asked to keep the descendants.
    private func descendants(of id: String) -> [APIKeyRecord] {
        records.tables.apiKeys.map(\.record).filter { $0.makers.contains(id) && $0.revokedAt == nil }
    }

    private func detachDescendants(
        before revocation: Command<APIKeyRecord>,
        _ caller: Caller
    ) async throws(RequestFailure) -> [APIKeyRecord] {
        let trial = try await records.dryRun([revocation])[0].get()
        guard !trial.isReplay else { return [] }
        let key = trial.record
        let end = APIKeyEnd(expiresAt: key.expiresAt)
        return try await settle(descendants(of: key.id), under: key.id, end, isLeaving: true, caller)
    }

    private func revoke(
        _ id: String,
        with command: Command<APIKeyRecord>,
        after detached: [APIKeyRecord],
        _ caller: Caller
    ) async throws(RequestFailure) -> APIKeyRevocation {
        let key: Versioned<APIKeyRecord>
        do throws(RequestFailure) {
            key = try await records.run(command)
        } catch {
            guard case .revoked? = error.refusal, let unfinished = unfinishedRevocation(of: id, caller) else {
                throw error
            }
            key = unfinished
        }
        // This node already treats the descendants correctly. Their own records are for the history and the change
        // feed. In a dry run, the tables still have the detached keys as descendants.
        let done = Set(detached.map(\.id))
        let rest = descendants(of: id).filter { !done.contains($0.id) }
        let settled = try await settle(rest, under: id, key.record.end, isLeaving: false, caller)
        let all = (detached + settled).sorted { $0.id < $1.id }
        let (revoked, kept) = (all.filter { $0.revokedAt != nil }, all.filter { $0.revokedAt == nil })
        return APIKeyRevocation(key: key, revoked: revoked, kept: kept)
    }

    /// Returns a revoked API key whose descendants don't show the revocation yet, because a node crashed or ran an
    /// earlier release.
    private func unfinishedRevocation(of id: String, _ caller: Caller) -> Versioned<APIKeyRecord>? {
        guard let key = records.tables.apiKey(id), key.record.revokedAt != nil else { return nil }
        let rest = descendants(of: id)
        // The caller must not be told of success if somebody else got there first with a descendant, which survives.
        let hasOtherSuccessor =
            key.record.provenance.actor != caller.actor && rest.contains { $0.id == key.record.revokedBy }
        return rest.isEmpty || hasOtherSuccessor ? nil : key
    }

    /// Stores what the end of a maker means for the given keys, and returns their new records.
    private func settle(
        _ keys: [APIKeyRecord],
        under maker: String,
        _ end: APIKeyEnd,
        isLeaving: Bool,
        _ caller: Caller
    ) async throws(RequestFailure) -> [APIKeyRecord] {
        var ends: [String: APIKeyEnd] = [:]
        for id in Set(keys.flatMap(\.makers)) { ends[id] = records.tables.end(ofAPIKey: id) }
        ends[maker] = end
        let context = records.context(records.ownRequest(of: caller.unbounded))
        let settle = SettleAPIKey(context: context, ends: ends, leaving: isLeaving ? maker : nil)
        let commands = keys.map { Command(key: RegisterKeys.key(madeAPIKey: $0.id), decide: settle.decide) }
        var settled: [APIKeyRecord] = []
        for answer in await records.run(commands) {
            switch answer {
            case .success(let entry): settled.append(entry.record)
            case .failure(let failure):
                // Other records may have been written, so the failure must not claim that nothing was.
                throw records.isDryRun ? failure : RequestFailure.unknown
            }
        }
        return settled
    }
}
