import Glibc
import Paxos
import Replication
import Storage
import Testing

@Suite("Index rows that are written behind the log")
struct BacklogTests {
    /// Random changes to 200 registers. The same seed gives the same changes.
    private struct Changes {
        var random: SplitMix64
        private(set) var rows: [RegisterKey: StoredRegister] = [:]
        private var position: UInt64 = 0

        init(seed: UInt64) { random = SplitMix64(seed: seed) }

        var expected: [[UInt8]] {
            rows.map { IndexRules.wordRow($0, $1.accepted.version) }.sorted { $0.lexicographicallyPrecedes($1) }
        }

        mutating func word() -> [UInt8] { Array("A-LONG-COMMON-HEAD".prefix(Int(random.next() % 19)).utf8) }

        mutating func next() -> [StoreWrite] {
            let key = RegisterKey("n1212555\(1_000 + random.next() % 200)")
            let old = rows[key]
            let base = old?.accepted.version
            position += 1
            let version = sampleVersion((base?.number ?? 0) + 1, after: base, content: word())
            let row = sampleRow(version, round: position, at: position)
            rows[key] = row
            return [
                .accept(key, row, replacing: old?.feedSequence ?? 0, settledBase: base),
                .chosen(key, row, previous: base), .settledThrough(position),
            ]
        }
    }

    private static func open(_ path: String, batch: Int) throws -> StoreDriver {
        if try Store.identity(at: path) == nil { try Store.format(at: path, StoreDriver.identity) }
        return try StoreDriver(at: path, options: StoreOptions(indexBatch: batch), rules: .deferringContent)
    }

    @Test(
        "A walk sees exactly the current rows right after each write, and the backlog is bounded",
        arguments: [8, 300]
    )
    func matchesRecords(batch: Int) throws {
        let directory = try TemporaryDirectory()
        let driver = try Self.open(directory.path + "/store", batch: batch)
        var changes = Changes(seed: UInt64(batch))
        for step in 0..<300 {
            driver.write((0...changes.random.next() % 6).flatMap { _ in changes.next() })
            #expect(driver.store.indexBacklog < 2 * batch)
            let expected = changes.expected
            try #require(driver.store.deferredRows == expected, "step \(step)")
            let (prefix, target) = (Array("w".utf8) + changes.word(), Array("w".utf8) + changes.word() + [0x2e])
            let walk = driver.store.index(prefix: prefix, from: [])
            _ = walk.advance(to: target)
            #expect(walk.row == expected.first { $0.starts(with: prefix) && !$0.lexicographicallyPrecedes(target) })
        }
        // A store that was closed needs no backlog, so an earlier release can open it.
        driver.close()
        let earlier = try StoreDriver(in: directory)
        #expect(earlier.store.indexScan(prefix: [], limit: 1_000) == changes.expected)
    }

    @Test("Index files collect under load, and are compacted when the writes stop")
    func compactsWhenQuiet() async throws {
        let directory = try TemporaryDirectory()
        let driver = try Self.open(directory.path + "/store", batch: 100)
        var changes = Changes(seed: 1)
        // Each write fills the backlog, and so makes one file.
        for _ in 0..<10 { driver.write((0..<200).flatMap { _ in changes.next() }) }
        // RocksDB keeps its last two options files, so one has the higher limit even if that has just ended.
        let database = driver.store.path + "/rocksdb"
        let options = try TemporaryDirectory.files(in: database, suffix: "").filter { $0.contains("/OPTIONS-") }
        let texts = options.compactMap { try? TemporaryDirectory.bytes(of: $0) }
        #expect(texts.contains { String(decoding: $0, as: UTF8.self).contains("compaction_trigger=16") })
        // At rest, `meta` has one file, and the index has one compacted file and at most one in level 0.
        let deadline = ContinuousClock.now + .seconds(30)
        while try TemporaryDirectory.files(in: database, suffix: ".sst").count > 3 {
            try #require(ContinuousClock.now < deadline)
            try await Task.sleep(for: .milliseconds(20))
        }
        #expect(driver.store.deferredRows == changes.expected)
    }

    @Test("A killed process loses no row", arguments: [(8, 100), (64, 250), (1_000, 250)])
    func survivesKill(batch: Int, count: Int) async throws {
        let directory = try TemporaryDirectory()
        let path = directory.path + "/store"
        await #expect(processExitsWith: .signal(SIGKILL)) {
            [path = path as String, batch = batch as Int, count = count as Int] in
            let driver = try Self.open(path, batch: batch)
            var changes = Changes(seed: 1)
            for _ in 0..<count { driver.write(changes.next()) }
            kill(getpid(), SIGKILL)
        }
        var changes = Changes(seed: 1)
        for _ in 0..<count { _ = changes.next() }
        let driver = try Self.open(path, batch: batch)
        #expect(Set(driver.store.deferredRows).isSuperset(of: changes.expected))
    }

    @Test("After a kill, a register with a pending version is still found by its chosen one")
    func pendingVersion() async throws {
        let directory = try TemporaryDirectory()
        let path = directory.path + "/store"
        await #expect(processExitsWith: .signal(SIGKILL)) { [path = path as String] in
            let driver = try Self.open(path, batch: 1_000)
            var base: Version?
            for (position, word) in zip(UInt64(1)..., ["old", "chosen", "pending"]) {
                let version = sampleVersion(position, after: base, content: Array(word.utf8))
                let row = sampleRow(version, round: position, at: position)
                driver.write(.accept(RegisterKey("n1"), row, replacing: position - 1, settledBase: base))
                base = version
            }
            kill(getpid(), SIGKILL)
        }
        let driver = try Self.open(path, batch: 1_000)
        #expect(driver.store.deferredRows == ["wchosen.n1", "wpending.n1"].map { Array($0.utf8) })
    }
}
