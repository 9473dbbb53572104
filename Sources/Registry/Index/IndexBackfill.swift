import Logging
import Numbering
import Paxos
import Replication
import Synchronization
import Wire

/// Adds the index rows that earlier releases didn't write, and removes the `ActRow`s that have become too old.
///
/// A row in the index marks how far the replication log is covered. So the work resumes after a restart, comes along
/// with a copy of the store, and after a downgrade and another upgrade covers just what lies between.
package final class IndexBackfill: Sendable {
    private static let pageSize: Int = 500
    private static let versionPage: UInt64 = 64

    private let records: Records
    private let logger: Logger?
    private let isDamaged: Atomic<Bool> = Atomic(false)
    private let isIncomplete: Atomic<Bool> = Atomic(false)
    private let hasCaughtUp: Atomic<Bool> = Atomic(false)
    /// The position of the stored mark.
    private let marked: Atomic<UInt64> = Atomic(0)

    init(records: Records, logger: Logger?) {
        (self.records, self.logger) = (records, logger)
    }

    /// Whether rows are known to be missing from the index.
    var isBehind: Bool { isIncomplete.load(ordering: .relaxed) }

    /// Whether the index is known to have every row.
    var isDone: Bool { hasCaughtUp.load(ordering: .relaxed) }

    /// Notes whether there is nothing to do, as in a new store.
    func start() async {
        let position = await mark.load() ?? 0
        if await records.stored.changes(after: position, limit: 1).head <= position {
            hasCaughtUp.store(true, ordering: .relaxed)
        }
    }

    /// Helps with what is left, for a request that needs every row.
    func finish() async throws(RequestFailure) {
        guard !isDone else { return }
        let deadline = ContinuousClock.now + records.limits.commandTimeout
        let isDone = await catchUp {
            guard ContinuousClock.now < deadline else { throw ScanStop() }
            try await Task.sleep(for: .milliseconds(1))
        }
        guard isDone else { throw isDamaged.load(ordering: .relaxed) ? .unreadable : .unavailable(.overloaded) }
    }

    /// Returns the row that says that a store's log is covered through a position.
    package static func mark(through position: UInt64) -> [UInt8] {
        LogMark.row(IndexPrefix.backfilledThrough.bytes, position)
    }

    /// Catches up, and then keeps the mark current and prunes until the task is canceled.
    func run() async {
        // The pause lets requests come first.
        guard await catchUp(pausing: { try await Task.sleep(for: .milliseconds(5)) }) else { return }
        var nextPruning = records.now
        while (try? await Task.sleep(for: .seconds(10))) != nil {
            // The store itself has indexed everything since, whatever a request that helped has last seen.
            isIncomplete.store(false, ordering: .relaxed)
            let position = await records.stored.changes(after: marked.load(ordering: .relaxed), limit: 1).head
            await save([], through: position)
            if records.now >= nextPruning {
                await prune()
                nextPruning = records.now.adding(days: 1)
            }
        }
    }

    /// Removes the rows of the hours before the log's longest period.
    package func prune() async {
        let registers = records.registers
        var last: [UInt8]?
        while let first = await registers.scan(index: ActRow.prefix, after: last).first(1).first,
            let series = ActRow(first)?.series
        {
            var place: [UInt8]? = ActRow.start(of: series, at: start.adding(milliseconds: -3_600_000))
            while place != nil, records.hasRoom, !Task.isCancelled {
                let rows = await registers.scan(index: series, after: place).first(Self.pageSize)
                await registers.forgetIndex(rows)
                place = rows.last
            }
            last = ActRow.end(of: series)
        }
    }

    /// Returns `false` if `pause` threw, or the store is damaged.
    package func catchUp(pausing pause: () async throws -> Void) async -> Bool {
        var position = await mark.load() ?? 0
        marked.store(position, ordering: .relaxed)
        // A record that changes moves to the end of the log, so the end is fixed only once it is in sight.
        var end: UInt64?
        repeat {
            let page = await records.stored.changes(after: position, limit: records.hasRoom ? Self.pageSize : 20)
            guard let rows = await rows(of: page) else {
                isIncomplete.store(true, ordering: .relaxed)
                return false
            }
            await save(rows, through: page.next)
            // A full disk takes no mark, but most pages need no rows either.
            let stored = marked.load(ordering: .relaxed)
            if await stored >= page.next ? true : hasAll(rows) { position = max(page.next, stored) }
            if !page.hasMore { end = end ?? page.head }
            isIncomplete.store(position < end ?? .max, ordering: .relaxed)
            guard position < end ?? .max else {
                hasCaughtUp.store(true, ordering: .relaxed)
                return true
            }
        } while (try? await pause()) != nil
        return false
    }

    private var start: Timestamp { records.now.adding(days: -AdministrationLog.longestDays) }

    private func hasAll(_ rows: [[UInt8]]) async -> Bool {
        await records.stored.reading { view in rows.allSatisfy { view.index(prefix: $0, from: $0).row == $0 } }
    }

    /// Returns `nil` if the store is damaged.
    private func rows(of page: FeedPage) async -> [[UInt8]]? {
        var rows: Set<[UInt8]> = []
        for entry in page.entries {
            guard let found = await self.rows(of: entry.register) else {
                if !isDamaged.exchange(true, ordering: .relaxed) {
                    logger?.error(
                        "a record's history is damaged, so this node can't find legal holds; replace the node"
                    )
                }
                return nil
            }
            rows.formUnion(found)
        }
        return Array(rows)
    }

    private func rows(of register: ScannedRegister) async -> [[UInt8]]? {
        let key = register.key
        guard ActRow.Kind(key) != nil, let type = RegisterKeys.recordType(of: key) else { return [] }
        let (current, number) = (register.accepted.version, RegisterKeys.number(key))
        var rows: [[UInt8]] = []
        records.keyring.forEachWordRow(of: key, current) { if WordIndex.isMarker($0) { rows.append($0) } }
        if RegisterKeys.kind(of: key) == .customer, let customer = CustomerRecord(content: current.content) {
            rows += RegistryIndex.erasableRows(of: customer)
        }
        var versions = [current]
        while let oldest = versions.first {
            rows += versions.compactMap { ActRow(of: key, $0) }.filter { $0.end >= start }.map(\.bytes)
            if let number, versions.contains(where: \.showsHold) {
                rows.append(IndexPrefix.pastHold.row(number.digits))
            }
            // A version is never older than the one before it, so only a hold can lie beyond the first old one.
            guard oldest.number > 1, number != nil || type.init(content: oldest.content)?.updatedAt ?? start >= start
            else { break }
            let last = oldest.number - 1
            let numbers = (oldest.number - min(last, Self.versionPage))...last
            guard await records.registers.canReadHistory(key, numbers) else { return nil }
            versions = await records.stored.history(key, numbers)
        }
        return rows
    }

    private var mark: LogMark { LogMark(records: records, prefix: IndexPrefix.backfilledThrough.bytes) }

    private func save(_ rows: [[UInt8]], through position: UInt64) async {
        let stored = await mark.advance(from: marked.load(ordering: .relaxed), to: position, adding: rows)
        if let stored { marked.store(stored, ordering: .relaxed) }
    }
}

extension Version {
    fileprivate var showsHold: Bool { content.withUnsafeBytes { (try? RecordCodec.showsHold($0)) == true } }
}
