import Paxos
import Replication
import Storage
import Testing

@Suite("The index's files")
struct IndexFileTests {
    private let directory: TemporaryDirectory
    private let count: UInt64 = 20_000
    private let options = StoreOptions(indexBatch: 1_000, indexFileBytes: 2_000)

    /// Stores numbers that all have the same word.
    init() throws {
        directory = try TemporaryDirectory()
        let driver = try StoreDriver(in: directory, options: options, rules: .listingContent)
        for first in stride(from: 1, through: count, by: 500) {
            driver.write(
                (first..<first + 500).flatMap { chosenAtOnce(key($0), row($0)) } + [.settledThrough(first + 499)]
            )
            #expect(driver.store.indexScan(prefix: Array("wWORD.\(key(first))".utf8), limit: 9).count == 1)
        }
        driver.close()
    }

    private func key(_ place: UInt64) -> RegisterKey { RegisterKey("n\(12_120_000_000 + 37 * place)") }

    private func row(_ place: UInt64) -> StoredRegister {
        sampleRow(sampleVersion(1, content: Array("WORD".utf8)), at: place)
    }

    /// The sizes of the table files, by name.
    private func files(_ store: Store) throws -> [String: Int] {
        var sizes: [String: Int] = [:]
        for file in store.tableFiles {
            // A merge may have replaced the file.
            guard let bytes = try? TemporaryDirectory.bytes(of: file), bytes.contains(Array("wWORD.n".utf8)) else {
                continue
            }
            sizes[file] = bytes.count
        }
        return sizes
    }

    private func wait(until isDone: () throws -> Bool) async throws {
        let deadline = ContinuousClock.now + .seconds(60)
        while try !isDone() {
            try #require(ContinuousClock.now < deadline)
            try await Task.sleep(for: .milliseconds(10))
        }
    }

    @Test("A number takes about two bytes in its term's list")
    func size() throws {
        let driver = try StoreDriver(
            in: directory,
            rules: IndexRules(version: "other", forEachRow: IndexRules.addWordRow)
        )
        #expect(
            driver.store.indexScan(prefix: [], limit: .max).count == count && driver.store.indexRebuildPercent == nil
        )
        let sizes = try files(driver.store)
        #expect(sizes.count == 1 && sizes.values.reduce(0, +) < 3 * count)
    }

    @Test("An erasure rewrites only the files that have its rows")
    func erasure() async throws {
        let driver = try StoreDriver(in: directory, options: options, rules: .listingContent)
        let (store, first) = (driver.store, row(7).accepted.version)
        try await wait { store.indexBacklog == 0 }
        let before = Set(try files(store).keys)
        let second = sampleRow(sampleVersion(2, after: first, content: []), at: count + 1)
        driver.write(.accept(key(7), second, replacing: 7, settledBase: first), .chosen(key(7), second))
        #expect(
            store.rewriteHistory(of: key(7), through: 1) { Version(number: 1, base: .none, content: [], hash: $0.hash) }
        )
        #expect(store.purgeFiles(of: [key(7)]))
        let replaced = before.subtracting(try files(store).keys)
        #expect(before.count > 10 && (1...2).contains(replaced.count))
        #expect(store.indexScan(prefix: Array("wWORD".utf8), limit: .max).count == count - 1)
    }

    /// Replaces a chosen version with another of the same number, as only a lost vote can.
    private func fork(_ driver: StoreDriver) -> Version {
        let (own, other) = (row(7).accepted.version, sampleVersion(1, mark: 9, content: Array("FORK".utf8)))
        let row = sampleRow(other, round: 9, at: count + 1)
        driver.write(
            .displaced(key(7), own),
            .history(key(7), own),
            .accept(key(7), row, replacing: 7, settledBase: nil),
            .chosen(key(7), row),
            .settledThrough(count + 1)
        )
        return other
    }

    @Test("A crash after a fork leaves no row of the displaced version")
    func crashAfterFork() throws {
        let driver = try StoreDriver(in: directory, options: options, rules: .listingContent)
        _ = fork(driver)
        // Like a crash, a copy lacks whatever is only in memory.
        let other = try TemporaryDirectory()
        let twin = try StoreDriver(in: other, options: options, rules: .listingContent)
        try driver.store.copy(into: twin.store)
        twin.close()
        let restarted = try StoreDriver(in: other, options: options, rules: .listingContent)
        let rows = ["WORD", "FORK"].map { restarted.store.indexScan(prefix: Array("w\($0).\(key(7))".utf8), limit: 9) }
        #expect(rows.map(\.count) == [0, 1])
    }

    @Test("A purge removes the lasting rows of a branch that was left")
    func leftBranch() throws {
        let rules = IndexRules(version: "content", lasting: { $0 }, forEachRow: IndexRules.addWordRow)
        let driver = try StoreDriver(in: directory, options: options, rules: rules)
        driver.write(.leaveBranch(key(7), displaced: row(7).accepted.version, history: [fork(driver)]))
        #expect(driver.store.purgeFiles(of: []))
        let rows = ["WORD", "FORK"].map { driver.store.indexScan(prefix: Array("w\($0).\(key(7))".utf8), limit: 9) }
        #expect(rows.map(\.count) == [0, 1])
    }

    @Test("A version that both branches have keeps the rows that outlive its erasure")
    func sharedVersion() throws {
        let rules = IndexRules(
            version: "content",
            lasting: { $0 },
            outlivesErasure: { _ in true },
            forEachRow: IndexRules.addWordRow
        )
        let driver = try StoreDriver(in: directory, options: options, rules: rules)
        let (shared, next) = (row(7).accepted.version, sampleVersion(2, content: Array("NEXT".utf8)))
        let latest = sampleRow(next, round: 9, at: count + 1)
        driver.write(
            .history(key(7), shared),
            .accept(key(7), latest, replacing: 7, settledBase: nil),
            .chosen(key(7), latest),
            .settledThrough(count + 1)
        )
        let left = sampleVersion(2, mark: 9, content: Array("LEFT".utf8))
        driver.write(.leaveBranch(key(7), displaced: left, history: [shared, next]))
        let word = Array("wWORD.\(key(7))".utf8)
        try #require(driver.store.indexScan(prefix: word, limit: 9).count == 1)
        #expect(
            driver.store.rewriteHistory(of: key(7), through: 1) { _ in sampleVersion(1, content: Array("GONE".utf8)) }
        )
        #expect(driver.store.purgeFiles(of: [key(7)]))
        #expect(driver.store.indexScan(prefix: word, limit: 9).count == 1)
    }

    @Test("A walk that passes many deleted rows has them removed")
    func cleaning() async throws {
        let driver = try StoreDriver(in: directory, options: options, rules: .listingContent)
        let store = driver.store
        try await wait { store.indexBacklog == 0 }
        let (before, rows) = (try files(store).count, store.indexScan(prefix: [], limit: 5_001))
        store.forgetIndex(rows.dropLast())
        #expect(store.indexScan(prefix: [], limit: 1) == [rows[5_000]])
        try await wait { try store.indexBacklog == 0 && files(store).count < before }
        #expect(store.indexScan(prefix: [], limit: .max).count == count - 5_000)
    }

    @Test("A rebuild waits for room on the disk, and the store takes writes meanwhile")
    func fullDisk() throws {
        let rules = IndexRules(version: "other", forEachRow: IndexRules.addWordRow)
        let full = try StoreDriver(in: directory, options: StoreOptions(diskReserveBytes: 1 << 60), rules: rules)
        full.write(chosenAtOnce(key(count + 1), row(count + 1)) + [.settledThrough(count + 1)])
        #expect(full.store.indexRebuildPercent != nil && full.store.indexBacklog > 0)
        full.close()
        let driver = try StoreDriver(in: directory, rules: rules)
        #expect(driver.store.indexScan(prefix: [], limit: .max).count == count + 1)
    }
}
