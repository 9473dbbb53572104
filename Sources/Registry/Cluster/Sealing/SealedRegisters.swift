import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// The one place where private values are sealed and opened. Above it, the rules see plain text where this node has the
/// key, and `SealedText` elsewhere. Below it, consensus, storage and backups see only what is stored.
final class SealedRegisters: Registers, SealedHistory {
    private let stored: any Registers
    private let addresses: AddressBook
    private let accounts: AccountMove
    private var companies: CompanyTables { addresses.tables.companies }

    /// What the changes of one call have sealed, so that their outcomes need not be opened again.
    private final class Written: Sendable {
        let contents: Mutex<[Int: (plain: [UInt8], sealed: [UInt8])]> = Mutex([:])
    }

    init(_ stored: any Registers, keyring: Keyring, tables: ReferenceData, forks: ForkTable) {
        (self.stored, addresses) = (stored, AddressBook(keyring: keyring, tables: tables, stored: stored))
        accounts = AccountMove(addresses: addresses, forks: forks)
        let companies: CompanyTables = tables.companies
        // Nothing may be written in plain text while the other tables load.
        stored.observe(kinds: [FeaturesInUse.key.kind]) { key, accepted in
            if key == FeaturesInUse.key { companies.note(FeaturesInUse(accepted.version)) }
        }
        companies.note(FeaturesInUse(in: stored))
        if let version = stored.local(RegisterKeys.charter)?.version, let charter = Charter(content: version.content) {
            companies.note(charter, version.number)
        }
        stored.sealHistory { [weak self] key, content in
            guard let self, let directory = companies.keys, directory.sealsEverything else { return nil }
            return Sealer(addresses, directory: directory).sealing(content, of: key)
        }
    }

    func propose(_ key: RegisterKey, _ change: Change, timeout: Duration) async -> Outcome {
        guard let place = await accounts.settledPlace(of: key, for: change, timeout: timeout) else {
            return .refused(.noQuorum)
        }
        let written = Written()
        let outcome = await stored.propose(place, sealing(key, change, at: 0, written), timeout: timeout)
        return opened(key, outcome, written: written.contents.withLock { $0[0] })
    }

    func propose(_ changes: [(key: RegisterKey, change: Change)], timeout: Duration) async -> [Outcome] {
        guard let places = await accounts.settledPlaces(for: changes, timeout: timeout) else {
            return changes.map { _ in .refused(.noQuorum) }
        }
        let written = Written()
        let sealed = changes.enumerated().map { (key: places[$0], change: sealing($1.key, $1.change, at: $0, written)) }
        let outcomes = await stored.propose(sealed, timeout: timeout)
        let contents = written.contents.withLock { $0 }
        return outcomes.enumerated().map { opened(changes[$0].key, $1, written: contents[$0]) }
    }

    func versions(of key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> [(stored: Version, opened: [UInt8])] {
        await stored.history(accounts.place(of: key), numbers).map { ($0, addresses.opened(key, $0).content) }
    }

    private func sealing(_ key: RegisterKey, _ change: Change, at position: Int, _ written: Written) -> Change {
        Change(remembered: change.remembered) { [sealer = Sealer(addresses, directory: companies.keys)] base in
            guard !AccountMove.isInFlight(key, base), let (plain, sealed) = sealer.next(key, change, after: base) else {
                return nil
            }
            if RegisterKeys.kind(of: key) == .account, base == nil, AccountTable.isImpostor(plain) { return nil }
            if let sealed { written.contents.withLock { $0[position] = (plain, sealed) } }
            return sealed ?? plain
        }
    }

    private func opened(_ key: RegisterKey, _ outcome: Outcome, written: (plain: [UInt8], sealed: [UInt8])? = nil)
        -> Outcome
    {
        switch outcome {
        case .chosen(let accepted) where accepted.version.content == written?.sealed:
            .chosen(Accepted(ballot: accepted.ballot, version: accepted.version.showing(written?.plain)))
        // This node has yet to learn that the account has moved.
        case .unchanged(let accepted?) where AccountMove.isInFlight(key, accepted.version): .refused(.noQuorum)
        case .chosen(let accepted): .chosen(addresses.opened(key, accepted))
        case .unchanged(let accepted?): .unchanged(addresses.opened(key, accepted))
        case .unchanged(nil), .refused, .unknown: outcome
        }
    }

    func read(_ key: RegisterKey, timeout: Duration) async -> Outcome {
        guard let place = await accounts.settledPlace(of: key, for: .identity, timeout: timeout) else {
            return .refused(.noQuorum)
        }
        return opened(key, await stored.read(place, timeout: timeout))
    }

    func read(_ keys: [RegisterKey], timeout: Duration) async -> [Outcome] {
        guard let places = await accounts.settledPlaces(for: keys.map { ($0, .identity) }, timeout: timeout) else {
            return keys.map { _ in .refused(.noQuorum) }
        }
        return zip(keys, await stored.read(places, timeout: timeout)).map { opened($0, $1) }
    }

    func local(_ key: RegisterKey) -> Accepted? {
        stored.local(accounts.place(of: key)).map { addresses.opened(key, $0) }
    }

    func fetchHistory(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> FetchedHistory {
        let found = await stored.fetchHistory(accounts.place(of: key), numbers)
        return FetchedHistory(found.versions.map { addresses.opened(key, $0) }, isFinal: found.isFinal)
    }

    func changes(after position: UInt64, limit: Int) async -> FeedPage {
        var page = await stored.changes(after: position, limit: limit)
        page.entries = page.entries.map { .init(position: $0.position, register: addresses.opened($0.register)) }
        return page
    }

    func reading<Result: Sendable>(_ search: @escaping @Sendable (any LocalView) -> Result) async -> Result {
        await stored.reading { [addresses] in search(OpenedView(stored: $0, addresses: addresses)) }
    }

    func observe(kinds: Set<Character>, _ handler: @escaping @Sendable (RegisterKey, Accepted) -> Void) {
        stored.observe(kinds: kinds) { [addresses] in handler($0, addresses.opened($0, $1)) }
    }

    // MARK: - As they are stored

    var node: NodeID { stored.node }
    var status: ReplicaStatus { stored.status }
    var isTimeCertain: Bool { stored.isTimeCertain }
    var mayLackOwnChoice: Bool { stored.mayLackOwnChoice }
    var indexRebuildPercent: Int? { stored.indexRebuildPercent }

    func fence(through round: UInt64, timeout: Duration) async -> Bool {
        await stored.fence(through: round, timeout: timeout)
    }
    func catchUpWithMajority(timeout: Duration) async -> Bool { await stored.catchUpWithMajority(timeout: timeout) }
    func replaceNotes(_ old: [[UInt8]], with new: [[UInt8]]) async { await stored.replaceNotes(old, with: new) }
    func forgetIndex(_ rows: [[UInt8]]) async { await stored.forgetIndex(rows) }
    func displaced(limit: Int) async -> [DisplacedValue] { await stored.displaced(limit: limit) }
    func forget(_ displaced: DisplacedValue) async { await stored.forget(displaced) }

    func sealHistory(with seal: @escaping Redaction.Seal) { stored.sealHistory(with: seal) }
    func redactHistory(of keys: [RegisterKey]) async -> Bool { await stored.redactHistory(of: keys) }
    func purgeFiles() async -> Bool { await stored.purgeFiles() }
}

private struct OpenedView: LocalView {
    let stored: any LocalView
    let addresses: AddressBook

    func registers(_ keys: [RegisterKey]) -> [Accepted?] {
        zip(keys, stored.registers(keys)).map { key, accepted in accepted.map { addresses.opened(key, $0) } }
    }

    func scan(prefix: String, after: RegisterKey?, limit: Int) -> [ScannedRegister] {
        stored.scan(prefix: prefix, after: after, limit: limit).map(addresses.opened)
    }

    /// Nothing is copied, so nothing is opened.
    func skim(prefix: String, after: RegisterKey, limit: Int, _ body: (UInt64, UnsafeRawBufferPointer) -> Void)
        -> RegisterKey?
    {
        stored.skim(prefix: prefix, after: after, limit: limit, body)
    }

    func notes(prefix: [UInt8], from first: [UInt8], limit: Int) -> [[UInt8]] {
        stored.notes(prefix: prefix, from: first, limit: limit)
    }

    func acceptances(after position: UInt64, limit: Int)
        -> (entries: [(position: UInt64, key: RegisterKey)], settledThrough: UInt64)
    {
        stored.acceptances(after: position, limit: limit)
    }

    func history(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) -> [Version] {
        stored.history(key, numbers).map { addresses.opened(key, $0) }
    }

    func index(prefix: [UInt8], from first: [UInt8]) -> any IndexRows { stored.index(prefix: prefix, from: first) }

    func indexRows(prefix: [UInt8], before end: [UInt8], limit: Int) -> [[UInt8]] {
        stored.indexRows(prefix: prefix, before: end, limit: limit)
    }

    func registerKeys(prefix: [UInt8], before end: [UInt8], limit: Int) -> [RegisterKey] {
        stored.registerKeys(prefix: prefix, before: end, limit: limit)
    }
}

extension AddressBook {
    fileprivate func opened(_ key: RegisterKey, _ accepted: Accepted) -> Accepted {
        Accepted(ballot: accepted.ballot, version: opened(key, accepted.version))
    }

    fileprivate func opened(_ register: ScannedRegister) -> ScannedRegister {
        ScannedRegister(key: register.key, accepted: opened(register.key, register.accepted))
    }
}
