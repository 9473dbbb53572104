import Glibc
import Paxos
import Replication
import Storage
import TestTiers
import Testing

@Suite("The index agrees with a scan of the records")
struct IndexModelTests {
    private static func open(_ path: String, batch: Int, version: Int = 1) throws -> StoreDriver {
        if try Store.identity(at: path) == nil { try Store.format(at: path, StoreDriver.identity) }
        let options = StoreOptions(markLimit: 50, indexBatch: batch, indexFileBytes: 1_500)
        return try StoreDriver(at: path, options: options, rules: IndexedWorld.rules(version: version))
    }

    /// Erases the secrets of some earlier versions, and returns those that the store must no longer have.
    private func erase(in store: Store, _ world: inout IndexedWorld) throws -> [String] {
        var secrets: [String] = []
        let keys = Set((0..<20).map { _ in world.key() }).sorted()
        for key in keys {
            let last = (store.chosenVersion(key)?.version?.number ?? 1) - 1
            _ = store.rewriteHistory(of: key, through: last) { version in
                let words = IndexedWorld.words(version)
                guard let secret = words.last, secret.hasPrefix("S") else { return nil }
                secrets.append(secret)
                let content = Array(words.dropLast().joined(separator: " ").utf8)
                return Version(number: version.number, base: version.base, content: content, hash: version.hash)
            }
        }
        try #require(store.purgeFiles(of: keys) && store.markPurged(keys.map { ($0, 1) }))
        return secrets
    }

    @Test("Through races, crashes, merges, rebuilds and erasures", arguments: Budget.seeds(brief: 6, deep: 120))
    func agrees(seed: UInt64) throws {
        let directory = try TemporaryDirectory()
        var world = IndexedWorld(seed: seed)
        let batch = [16, 90, 1_000][Int(seed % 3)]
        var (path, version) = (directory.path + "/0", 1)
        var driver = try Self.open(path, batch: batch)
        var erased: [String] = []
        for round in 1...24 {
            // The first writes after a start overlap a rebuild.
            for _ in 0..<8 { driver.write((0..<world.below(20)).flatMap { _ in world.step() }) }
            try world.check(driver.store)
            switch world.below(6) {
            case 0, 1:
                // Like a crash, a copy lacks whatever is only in memory.
                path = directory.path + "/\(round)"
                let twin = try Self.open(path, batch: batch)
                try driver.store.copy(into: twin.store)
                twin.close()
                driver.close()
                driver = try Self.open(path, batch: batch)
                try world.check(driver.store)
                driver.write(world.reopen(driver.store))
            case 2:
                driver.close()
                version += world.below(2)
                driver = try Self.open(path, batch: batch, version: version)
            case 3:
                erased += try erase(in: driver.store, &world)
            default:
                break
            }
        }
        erased += try erase(in: driver.store, &world)
        try world.check(driver.store)
        driver.close()
        let bytes = try TemporaryDirectory.files(in: path + "/rocksdb", suffix: "").flatMap(TemporaryDirectory.bytes)
        // A list leaves out the first letters that a row shares with the one before.
        #expect(erased.filter { bytes.firstRange(of: Array($0.utf8.dropFirst(4))) != nil } == [])
    }

    @Test("After a process is killed in the middle of its work", arguments: [(8, 700), (64, 1_500), (1_000, 1_500)])
    func survivesKill(batch: Int, count: Int) async throws {
        let directory = try TemporaryDirectory()
        let path = directory.path + "/store"
        await #expect(processExitsWith: .signal(SIGKILL)) {
            [path = path as String, batch = batch as Int, count = count as Int] in
            let driver = try Self.open(path, batch: batch)
            var world = IndexedWorld(seed: 1)
            for _ in 0..<count / 10 { driver.write((0..<10).flatMap { _ in world.step() }) }
            kill(getpid(), SIGKILL)
        }
        var world = IndexedWorld(seed: 1)
        for _ in 0..<count { _ = world.step() }
        let driver = try Self.open(path, batch: batch)
        try world.check(driver.store)
        driver.close()
    }

    @Test("After a downgrade and another upgrade, which keep the notes")
    func downgrade() throws {
        let directory = try TemporaryDirectory()
        let (path, notes) = (directory.path + "/store", ["note 1", "note 2"].map { Array($0.utf8) })
        var world = IndexedWorld(seed: 2)
        let driver = try Self.open(path, batch: 90)
        driver.write((0..<900).flatMap { _ in world.step() })
        driver.store.replaceNotes([], with: notes)
        let count = driver.store.indexScan(prefix: [], limit: .max).count
        driver.close()
        var written = 0
        try Store.downgrade(
            at: path,
            expecting: (StoreDriver.cluster, StoreDriver.node),
            indexRules: IndexedWorld.rules(),
            isRead: { _ in true },
            otherRows: { _ in [] },
            progress: { written = $0 }
        )
        func format() throws -> Substring {
            String(decoding: try TemporaryDirectory.bytes(of: path + "/identity"), as: UTF8.self).split(
                separator: "\n"
            )[1]
        }
        #expect(try format() == "format 1" && written == count)
        let upgraded = try Self.open(path, batch: 90)
        try world.check(upgraded.store)
        #expect(try format() == "format 2" && upgraded.store.notes(prefix: [], from: [], limit: 9) == notes)
    }
}
