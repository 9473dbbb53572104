import Algorithms
import Numbering
import Paxos
import Replication
import Wire

/// Lists who changed what, newest first, from this node's replica.
///
/// The index only finds versions. Each comes from its record's history, or else from `Acts`.
package struct Log: Sendable {
    let records: Records
    let cluster: Cluster
    let numbers: Numbers
    let jobs: Jobs
    let apiKeys: APIKeys
    let accounts: Accounts

    /// The fields that only note a login or a use.
    package static let counters: [String] = ["lastUsedAt", "wrongPasswords", "lockedUntil", "sessionGeneration"]

    /// A page can be short, or empty, although there are older changes.
    package func list(_ query: LogQuery, caller: Caller) async throws(RequestFailure) -> Page<LogEntry, String> {
        var query: LogQuery = query
        (query.ocn, query.limit) = (query.ocn ?? caller.ocn, max(1, min(query.limit, records.limits.pageSize)))
        for operation in [Operation.listHoldings, .readHistory] {
            try records.authorize(operation, caller: caller, resource: .init(ocn: query.ocn))
        }
        let search = try await LogSearch(query, in: self, for: caller)
        var page = Page<LogEntry, String>(items: [], next: nil, asOf: records.now)
        var cursor: [UInt8]? = query.cursor.flatMap { Hexadecimal.decode($0) }
        guard (cursor == nil) == (query.cursor == nil) else {
            throw .invalid("cursor", rule: "must be the `next` value of a previous page")
        }
        // Hidden versions must not make a page take long.
        for _ in 0..<8 where page.items.count < query.limit {
            let (entries, next) = await search.entries(after: cursor, count: query.limit - page.items.count)
            (page.items, cursor) = (page.items + entries, next)
            guard next != nil else { break }
        }
        page.next = cursor.map { Hexadecimal.encode($0) }
        return page
    }

    /// Returns `nil` if the reader may not see the version, or if it only notes a login or a use.
    func entry(_ key: RegisterKey, version: UInt64, for caller: Caller) async -> LogEntry? {
        let window = HistoryWindow(after: version - 1, limit: 1)
        guard let subject = LogEntry.Subject(key),
            let change = try? await history(of: subject, window, caller: caller).entries.first
        else {
            if let act = await acts(for: caller).act(key, version: version) { return act.entry }
            return await numbers.portOut(key, version: version, for: caller)
        }
        var entry = LogEntry(subject: subject, change: change)
        if change.provenance.isByAdministrator, records.tables.companies.isShared {
            entry.company = await acts(for: caller).act(key, version: version)?.entry.company
        }
        switch subject {
        case .number: return entry
        case .customer(let id): entry.name = numbers.customers.known(id, caller: caller)?.name
        case .apiKey(let id): entry.name = records.tables.apiKey(id)?.record.name.unlessSealed
        case .account(let mail): entry.name = records.tables.account(mail)?.record.name.unlessSealed
        case .block, .areaCode, .carrier, .other: break
        }
        return change.changes.allSatisfy { Self.counters.contains($0.field) } && change.erasure.ordered.isEmpty
            ? nil : entry
    }

    func acts(for reader: Caller) -> Acts { Acts(cluster: cluster, records: records, reader: reader) }

    /// The record at a place, or the accounts that share the alias there.
    func keys(at position: LogPosition) -> [RegisterKey] {
        guard let key = RegisterKey(checking: String(decoding: position.name, as: UTF8.self)) else { return [] }
        guard RegisterKeys.kind(of: key) == .account, let time = UInt64(key.text.dropFirst()) else { return [key] }
        return records.tables.accounts.all(in: .created(Timestamp(millisecondsSinceEpoch: time)))
            .map { RegisterKeys.key($0.record.mail) }
    }

    /// Returns the log of one record, oldest first, with the hashes that prove it complete.
    package func history(of subject: LogEntry.Subject, _ window: HistoryWindow = .first, caller: Caller)
        async throws(RequestFailure) -> RecordHistory
    {
        switch subject {
        case .number(let number): try await numbers.history(of: number, window, caller: caller)
        case .customer(let id): try await numbers.customers.history(of: id, window, caller: caller)
        case .block(let block):
            try await records.history(at: RegisterKeys.key(block), window, caller) { (held: BlockRecord?) in
                .init(ocn: held?.holder)
            }
        case .areaCode(let code):
            try await records.history(at: RegisterKeys.key(code), window, caller) { (_: AreaCodeRecord?) in .common }
        case .carrier(let ocn):
            try await records.history(at: RegisterKeys.key(ocn), window, caller) { (held: OCNRecord?) in
                .init(ocn: held?.ocn)
            }
        case .apiKey(let id): try await apiKeys.history(of: id, window, caller: caller)
        case .account(let mail): try await accounts.history(of: mail, window, caller: caller)
        case .other: throw .rejected(.notFound)
        }
    }
}
