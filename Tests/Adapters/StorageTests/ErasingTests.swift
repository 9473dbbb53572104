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

    @Test(
        "A purge also removes rows that were in the backlog, or that it wrote as a table file",
        arguments: [2, 1_000]
    )
    func deferredRows(batch: Int) throws {
        let directory = try TemporaryDirectory()
        let driver = try StoreDriver(in: directory, options: StoreOptions(indexBatch: batch), rules: .deferringContent)
        let store = driver.store
        let first = sampleVersion(1, content: secret)
        let row = sampleRow(sampleVersion(2, after: first, content: [7]), at: 2)
        driver.write(.accept(key, sampleRow(first, at: 1), replacing: 0, settledBase: nil))
        if batch == 2 { store.catchUpIndex() }
        driver.write(.accept(key, row, replacing: 1, settledBase: first), .chosen(key, row, previous: first))

        let erased = Version(number: 1, base: first.base, content: [0], hash: first.hash)
        #expect(store.rewriteHistory(of: key, through: 1) { _ in erased })
        #expect(store.purgeFiles(of: [key], includingIndex: true) && store.markPurged([(key, 2)]))
        #expect(store.indexBacklog == 0 && store.deferredRows == [IndexRules.wordRow(key, row.accepted.version)])
        driver.close()
        #expect(try filesWithSecret(store) == [])
    }

    @Test("After a purge no file has the data: no table, no log and no manifest", arguments: [false, true])
    func files(isFlushed: Bool) throws {
        let directory = try TemporaryDirectory()
        let rules = IndexRules { _, version in [version.content] }
        let driver = try StoreDriver(in: directory, rules: rules)
        let store = driver.store
        let first = sampleVersion(1, content: secret)
        driver.write(.accept(key, sampleRow(first, at: 1), replacing: 0, settledBase: nil))
        if isFlushed { store.emptyLog() }
        let second = sampleVersion(2, after: first, content: [7])
        driver.write(.accept(key, sampleRow(second, at: 2), replacing: 1, settledBase: first))
        // As after a crash, nothing tells the store to delete the first version's index row.
        driver.write(.chosen(key, sampleRow(second, at: 2), previous: nil))
        #expect(try !filesWithSecret(store).isEmpty)
        for content in [secret, [7]] {
            var (keys, cursor): (Set<RegisterKey>, [UInt8]?) = ([], [])
            while let start = cursor {
                let page = store.keys(withContent: { $0.elementsEqual(content) }, from: start, limit: 1)
                (keys, cursor) = (keys.union(page.keys), page.next)
            }
            #expect(keys == [key])
        }

        let erased = Version(number: 1, base: first.base, content: [0], hash: first.hash)
        #expect(store.rewriteHistory(of: key, through: 1) { _ in erased })
        store.removeStaleIndexRows(prefix: []) { _ in key }
        #expect(store.purgeFiles(of: [key], includingIndex: true))
        #expect(store.markPurged([(key, UInt64(2))]))

        #expect(try filesWithSecret(store) == [])
        #expect(store.history(key).map(\.content) == [[0], [7]] && store.history(key) == [first, second])
        #expect(store.indexScan(prefix: [], limit: 10) == [[7]])
        #expect(store.purgedVersion(of: key) == 2)
        // A row that changes later needs another purge, and a canceled purge does not count.
        #expect(store.rewriteHistory(of: key, through: 1) { _ in erased } && store.purgedVersion(of: key) == 0)
        store.cancelPurge()
        #expect(!store.purgeFiles(of: [key], includingIndex: true))
    }
}
