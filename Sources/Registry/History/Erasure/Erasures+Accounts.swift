import Algorithms
import Formats
import Numbering
import Paxos
import Replication
import Synchronization
import Wire

extension Erasures {
    /// Hears how many versions a long search for email addresses has read. In a dry run, `false` ends the search.
    public typealias SearchWatcher = @Sendable (_ versions: Int) -> Bool

    /// Erases a closed account, and replaces its email address in every record that the account changed or owned.
    package func erase(account mail: MailAddress, _ request: RegistryRequest, watcher: SearchWatcher? = nil)
        async throws(RequestFailure) -> ErasureReport
    {
        try await request.concealingHolds { () async throws(RequestFailure) -> ErasureReport in
            let caller = request.caller
            try refuse(denial(of: caller, for: caller.carrier))
            let key = RegisterKeys.key(mail)
            try await check(key, request) { try scope(of: $0, $1, caller) }
            let holdCheck = try await checkHolds(naming: [mail.text], request)
            var report = try await erase(accounts: [mail], unlessHeld: holdCheck, caller, watcher: watcher)
            report.accounts = 0
            return report
        }
    }

    /// Erases closed accounts, using a single search for all of their email addresses.
    ///
    /// The accounts' own records are erased last. The accounts remain listed until their own records are erased, so
    /// repeating an interrupted request continues the erasure.
    func erase(
        accounts addresses: [MailAddress],
        unlessHeld check: HoldCheck?,
        _ caller: Caller,
        watcher: SearchWatcher? = nil
    ) async throws(RequestFailure) -> ErasureReport {
        guard !addresses.isEmpty else { return ErasureReport() }
        guard !isSearching.exchange(true, ordering: .acquiring) else { throw .unavailable(.overloaded) }
        let (keys, isComplete) = await keys(naming: addresses, watcher: watcher).outcome
        isSearching.store(false, ordering: .releasing)
        var total = ErasureReport()
        total.lacksOtherRecords = !isComplete
        let own = Set(addresses.flatMap { [$0, $0.pseudonym] }.map { RegisterKeys.key($0) })
        let others = keys.filter { !own.contains($0) }
        let kinds = Dictionary(grouping: others) { RegisterKeys.recordType(of: $0).map { ObjectIdentifier($0) } }
        for batch in kinds.values.sorted(by: { $0[0] < $1[0] }).flatMap({ $0.chunks(ofCount: Records.batchSize) }) {
            // A record that refuses for another reason has nothing left to erase.
            for answer in await remove(addresses, from: Array(batch), check, caller)
            where answer.refusal == nil || answer.refusal == .locked(.holds) {
                let report = try answer.get()
                total.subjects.formUnion(report.subjects)
                if !report.subjects.isEmpty { total.otherRecords += 1 }
            }
        }
        let answers = await eraseRecords(
            addresses.map { RegisterKeys.key($0) },
            records.ownRequest(of: caller),
            unlessHeld: check
        ) {
            (account: AccountRecord, current) in
            // One of these accounts may have changed another, so also erase each email address where it appears as
            // the author of a change.
            let actors = addresses.map { ErasureRule(address: $0, through: current.number) }
            return ErasureScope(rules: try scope(of: account, current.number, caller).rules + actors)
        }
        for answer in answers {
            let report = try answer.get()
            total.subjects.formUnion(report.subjects)
            total.versions += report.versions
            total.baseVersion = report.baseVersion
            if !report.subjects.isEmpty { total.accounts += 1 }
        }
        return total
    }

    /// Searches this node's index. That misses records that have not reached it yet, so `docs/guides/ERASURE.md` tells
    /// users to send the request to a node that has caught up.
    private func keys(naming addresses: [MailAddress], watcher: SearchWatcher?) async -> Scanned<[RegisterKey]> {
        let (search, accounts) = (AddressSearch(addresses), records.tables.accounts)
        var (found, versions) = (Set<RegisterKey>(), 0)
        for prefix in Set(addresses.flatMap { [$0, $0.pseudonym] }.map(RegistryIndex.records(naming:))) {
            let scan = records.stored.scan(index: prefix).reading { rows, view in
                rows.flatMap { RegistryIndex.records(ofAddressRow: $0, among: accounts) }.map {
                    ($0, search.examine($0, in: view))
                }
            }
            for await results in scan.whole {
                for (key, result) in results {
                    if result.isFound { found.insert(key) }
                    versions += result.versions
                }
                let isWanted = versions < 2 * records.limits.examinedRows || watcher?(versions) ?? true
                // An erasure goes on without its client, which may not wait as long as the search for a busy author takes.
                if records.isDryRun, !isWanted || Reading.isAbandoned { return .partial([]) }
            }
        }
        return .complete(found.sorted())
    }

    func scope(of account: AccountRecord, _ version: UInt64, _ caller: Caller) throws(RequestFailure) -> ErasureScope {
        guard denial(of: caller, for: account.ocn) == nil, caller.role.mayAdminister(account.role),
            !records.isOtherMembers(account, than: caller)
        else {
            throw .rejected(.notFound)
        }
        guard account.isDisabled else {
            throw .rejected(.notYet("account", "must be disabled before its data can be erased"))
        }
        return ErasureScope(rules: [ErasureRule(.account, through: version)])
    }

    /// Erases email addresses from records of one kind.
    private func remove(_ addresses: [MailAddress], from keys: [RegisterKey], _ check: HoldCheck?, _ caller: Caller)
        async -> [Answer<
            ErasureReport
        >]
    {
        if let type = RegisterKeys.recordType(of: keys[0]) {
            return await remove(addresses, from: keys, type, check, caller)
        }
        let erased = await eraseJobs(keys, unlessHeld: check) { job in
            MailAddress(job.actor).map { author in addresses.contains { $0.pseudonym == author.pseudonym } } ?? false
        }
        return erased.map { $0.answer.map { _ in ErasureReport(subjects: [.emailAddress]) } }
    }

    private func remove<Record: StoredRecord>(
        _ addresses: [MailAddress],
        from keys: [RegisterKey],
        _ type: Record.Type,
        _ check: HoldCheck?,
        _ caller: Caller
    ) async -> [Answer<ErasureReport>] {
        await eraseRecords(keys, records.ownRequest(of: caller), unlessHeld: check) { (_: Record, current) in
            ErasureScope(rules: addresses.map { ErasureRule(address: $0, through: current.number) })
        }
    }
}

/// Looks for any of several email addresses in raw bytes, in one pass.
private struct AddressSearch: Sendable {
    private static let atSign = UInt8(ascii: "@")
    private let addresses: [(bytes: [UInt8], atSign: Int)]

    init(_ addresses: [MailAddress]) {
        self.addresses = addresses.flatMap { [$0, $0.pseudonym] }.map { address in
            let bytes = Array(address.text.utf8)
            return (bytes, bytes.firstIndex(of: Self.atSign) ?? 0)
        }
    }

    /// Reads a record's versions until one has an address. An index row has only parts of one.
    func examine(_ key: RegisterKey, in view: any LocalView) -> (isFound: Bool, versions: Int) {
        guard let current = view.registers([key])[0]?.version else { return (false, 0) }
        var (isFound, count) = (isFound(in: current.content), 1)
        for numbers in Records.versionPages(from: 1, to: current.number) where !isFound {
            let versions: [Version] = view.history(key, numbers)
            (isFound, count) = (versions.contains { self.isFound(in: $0.content) }, count + versions.count)
        }
        return (isFound, count)
    }

    private func isFound(in content: [UInt8]) -> Bool {
        let atSign = Self.atSign
        for index in content.indices where content[index] == atSign {
            for address in addresses where address.atSign <= index {
                if content[(index - address.atSign)...].starts(with: address.bytes) { return true }
            }
        }
        return false
    }
}
