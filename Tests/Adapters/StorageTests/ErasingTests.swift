import FoundationEssentials
import Paxos
import Replication
import Storage
import Testing

/// The rules used here give each version one index row, which is its content.
@Suite("Erasing from a store")
struct ErasingTests {
    private let key = RegisterKey("n1")
    /// No part of it repeats, so compression leaves it as it is.
    private let secret = Array("qXzJ7vKw2PyB".utf8)

    private func filesWithSecret(_ store: Store) throws -> [String] {
        try TemporaryDirectory.files(in: store.path + "/rocksdb", suffix: "").filter { file in
            do {
                return try TemporaryDirectory.bytes(of: file).firstRange(of: secret) != nil
            } catch let error as CocoaError where error.code == .fileReadNoSuchFile {
                // RocksDB deletes obsolete files in the background.
                return false
            }
        }
    }

    @Test("After a purge no file has the data: no table, no log and no manifest", arguments: [false, true])
    func files(isFlushed: Bool) throws {
        let directory = try TemporaryDirectory()
        let rules = IndexRules { _, version in [version.content] }
        let driver = try StoreDriver(
            in: directory,
            options: StoreOptions(indexBatch: isFlushed ? 1 : 1_000),
            rules: rules
        )
        let store = driver.store
        let first = sampleVersion(1, content: secret)
        driver.write(chosenAtOnce(key, sampleRow(first, at: 1)))
        if isFlushed { store.emptyLog() }
        let second = sampleVersion(2, after: first, content: [7])
        driver.write(.accept(key, sampleRow(second, at: 2), replacing: 1, settledBase: first))
        driver.write(.chosen(key, sampleRow(second, at: 2)))
        #expect(try !filesWithSecret(store).isEmpty)

        let erased = Version(number: 1, base: first.base, content: [0], hash: first.hash)
        #expect(store.rewriteHistory(of: key, through: 1) { _ in erased })
        #expect(store.purgeFiles(of: [key]))
        #expect(store.markPurged([(key, UInt64(2))]))

        #expect(try filesWithSecret(store) == [])
        #expect(store.history(key).map(\.content) == [[0], [7]] && store.history(key) == [first, second])
        #expect(store.indexScan(prefix: [], limit: 10) == [[7]])
        #expect(store.purgedVersion(of: key) == 2)
        // A row that changes later needs another purge, and a canceled purge does not count.
        #expect(store.rewriteHistory(of: key, through: 1) { _ in erased } && store.purgedVersion(of: key) == 0)
        store.cancelPurge()
        #expect(!store.purgeFiles(of: [key]))
    }
}
