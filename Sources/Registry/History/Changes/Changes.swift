import Numbering
import Paxos
import Replication
import Wire

/// The registry's change feed.
public struct Changes: Sendable {
    let records: Records
    let numbers: Numbers

    /// Where to start following the change feed.
    public enum Start: Hashable, Sendable {
        /// Starts with every existing record, and continues with new changes.
        case beginning
        /// Starts at the end of the feed, so only future changes are returned.
        case latest
        case cursor(ChangeCursor)
    }

    /// Lists the changes of the given `kinds` that the caller can see, in the order this node learned of them.
    ///
    /// Delivery is at least once, so clients should compare versions, which only increase until a restore. Records
    /// that the caller cannot see are omitted, so a page can be shorter than `limit`, or empty, while `hasMore` is true.
    /// `cluster` is the cluster's ID, by which a later page tells that the cursor is from before a restore.
    package func list(
        from start: Start,
        kinds: Set<RegistryChange.Kind> = Set(RegistryChange.Kind.allCases),
        limit: Int,
        cluster: String? = nil,
        caller: Caller
    ) async throws(RequestFailure) -> ChangePage {
        try records.authorize(.readChanges, caller: caller, resource: .common)
        // Ask before reading, because a node that catches up meanwhile would vouch for an old page.
        let isCurrent = records.readiness.isCurrent
        let store = records.status.store
        var cursor = ChangeCursor()
        var (isRestarted, isRestored) = (false, false)
        switch start {
        case .beginning: break
        case .latest: cursor = cursor.at(records.status.settledThrough, of: store)
        case .cursor(let known):
            if let cluster {
                // A restored cluster has issued only cursors that name it.
                let isForeign = known[store] == nil && records.restores.creating(cluster) != nil
                isRestored = known.isFrom(cluster: cluster).map { !$0 } ?? isForeign
            }
            isRestarted = isRestored || known[store] == nil
            if !isRestarted { cursor = known }
        }
        let limit = max(1, min(limit, records.limits.pageSize))
        var page = await records.registers.changes(after: cursor[store] ?? 0, limit: limit)
        if let position = cursor[store], position > page.head {
            // The cursor is ahead of this store, for example because a disk was restored, so we cannot tell which
            // changes the client has seen.
            isRestarted = true
            cursor = ChangeCursor()
            page = await records.registers.changes(after: 0, limit: limit)
        }
        if cursor.positions.count >= ChangeCursor.crowdedStores {
            cursor = cursor.limited(to: Set(records.status.latest.members.map(\.store) + [store]))
        }
        if let cluster { cursor.name(cluster: cluster) }
        let listed = page.entries.compactMap { entry in
            Self.content(entry.register).flatMap { kinds.contains($0.0.kind) ? (entry.position, $0) : nil }
        }
        let numbers = listed.compactMap { if case .number(let entry) = $0.1.0 { entry.record } else { nil } }
        let expired = await self.numbers.expire(numbers)
        await self.numbers.portOrderBook.fetchReferences(of: numbers)
        let changes = listed.compactMap { position, change -> RegistryChange? in
            var (content, provenance, ocn) = change
            if case .number(let stored) = content, let entry = expired[stored.record.number] {
                (content, provenance, ocn) = (.number(entry), entry.record.provenance, entry.record.ocn)
            }
            guard isVisible(content, to: caller) else { return nil }
            var showsActor = records.mayReadHistory(of: .init(ocn: ocn), caller)
            if showsActor, ocn == nil, case .number(let entry) = content {
                showsActor = !records.isOtherCompanysWork(entry.record, for: caller)
            }
            let shown =
                if case .number(let entry) = content { records.visibleAuthor(of: entry.record, to: caller) } else {
                    records.visible(provenance, to: caller, actingOn: [ocn])
                }
            return RegistryChange(
                cursor: cursor.at(position, of: store),
                content: content,
                provenance: shown,
                showsActor: showsActor
            )
        }
        cursor.advance(from: cursor[store] ?? 0, to: page.next, in: page, of: store)
        // A client that starts at the end wants nothing from before, so no record can be missing.
        if start == .latest { cursor = cursor.at(page.next, of: store).containing(page.contained) }
        return ChangePage(
            changes: changes,
            next: cursor,
            position: page.next,
            hasMore: page.hasMore,
            isRestarted: isRestarted,
            isRestored: isRestored,
            isCurrent: isCurrent,
            asOf: records.now
        )
    }

    /// API keys and accounts are visible only to the callers that manage them. An account's sessions are visible to
    /// callers that manage the account. Subscriber sessions are never visible.
    private func isVisible(_ content: RegistryChange.Content, to caller: Caller) -> Bool {
        switch content {
        case .number, .block, .areaCode, .ocn:
            return true
        case .apiKey(let key):
            return records.administers(key.record, caller)
        case .account(let account):
            return records.administers(account.record, caller)
        case .session(let session):
            guard case .account(let mail) = session.record.holder, let account = records.tables.account(mail) else {
                return false
            }
            return records.administers(account.record, caller)
        }
    }

    /// Returns a record's content, author and owner, or `nil` if the feed omits the record.
    private static func content(
        _ register: ScannedRegister
    ) -> (RegistryChange.Content, Provenance, OCN?)? {
        let version = register.accepted.version
        switch RegisterKeys.kind(of: register.key) {
        case .number:
            return NumberRecord(content: version.content).map {
                (.number(Versioned($0, version: version.number)), $0.provenance, $0.ocn)
            }
        case .block:
            return BlockRecord(content: version.content).map {
                (.block(Versioned($0, version: version.number)), $0.provenance, $0.holder)
            }
        case .areaCode:
            return AreaCodeRecord(content: version.content).map {
                (.areaCode(Versioned($0, version: version.number)), $0.provenance, nil)
            }
        case .ocn:
            return OCNRecord(content: version.content).map {
                (.ocn(Versioned($0, version: version.number)), $0.provenance, $0.ocn)
            }
        case .apiKey:
            return APIKeyRecord(content: version.content).map {
                (.apiKey(Versioned($0, version: version.number)), $0.provenance, $0.ocn)
            }
        case .account where !AccountMove.isInFlight(register.key, version):
            return AccountRecord(content: version.content).map {
                (.account(Versioned($0, version: version.number)), $0.provenance, $0.ocn)
            }
        case .session:
            return SessionRecord(content: version.content).map {
                (.session(Versioned($0, version: version.number)), $0.provenance, nil)
            }
        default:
            return nil
        }
    }
}
