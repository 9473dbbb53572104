import Paxos
import Replication
import Storage
import Testing

@Suite("Table files")
struct TableFileTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func files(suffix: String) throws -> [String] {
        try TemporaryDirectory.files(in: directory.path + "/store/rocksdb", suffix: suffix)
    }

    @Test("A stopping node leaves no log to replay, unless its disk is nearly full", arguments: [false, true])
    func emptiesLog(isFull: Bool) throws {
        let key = RegisterKey("n12125551000")
        let row = sampleRow(sampleVersion(1), at: 1)
        let driver = try StoreDriver(in: directory, options: StoreOptions(diskReserveBytes: isFull ? 1 << 60 : 0))
        driver.write(.accept(key, row, replacing: 0, settledBase: nil))
        driver.store.emptyLog()
        driver.close()
        let logged: [UInt8] = try files(suffix: ".log").flatMap(TemporaryDirectory.bytes)
        #expect(logged.isEmpty == !isFull)
        let again = try StoreDriver(in: directory)
        #expect(again.store.lost == nil)
        #expect(again.store.register(key) == row)
        again.close()
    }

    /// Testing the compaction itself would take gigabytes.
    @Test("RocksDB has applied the settings that keep one compaction from rewriting the whole store")
    func boundsMerges() throws {
        try StoreDriver(in: directory).close()
        let file = try #require(try files(suffix: "").last { $0.contains("/OPTIONS-") })
        let text = String(decoding: try TemporaryDirectory.bytes(of: file), as: UTF8.self)
        #expect(!text.contains("ignore_max_compaction_bytes_for_input=true"))
        let register = try #require(text.split(separator: "\n[").first { $0.hasPrefix("CFOptions \"register\"") })
        #expect(register.contains("max_compaction_bytes=\(200 << 20)\n"))
        #expect(register.contains("SstPartitionerFixedPrefixFactory"))
    }
}
