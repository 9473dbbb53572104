import Paxos
import Replication
import Storage
import Testing

@Suite("Scanning a store backward")
struct BackwardScanTests {
    @Test("A scan starts below its bound and stays within its prefix and limit")
    func backward() throws {
        let directory = try TemporaryDirectory()
        let driver = try StoreDriver(in: directory, rules: IndexRules { key, _ in [Array(key.text.utf8)] })
        for (place, name) in ["m9", "n1", "n2", "n3", "o1"].enumerated() {
            let row = sampleRow(sampleVersion(1, content: [1]), at: UInt64(place + 1))
            driver.write(chosenAtOnce(RegisterKey(name), row))
        }
        let prefix = Array("n".utf8)
        let scans: [(end: [UInt8], limit: Int, found: [String])] = [
            (prefix + [0xFF], 9, ["n3", "n2", "n1"]), (prefix + [0xFF], 2, ["n3", "n2"]),
            (Array("n2".utf8), 9, ["n1"]), (Array("n1".utf8), 9, []),
        ]
        for (end, limit, found) in scans {
            #expect(driver.store.indexRows(prefix: prefix, before: end, limit: limit) == found.map { Array($0.utf8) })
            #expect(driver.store.registerKeys(prefix: prefix, before: end, limit: limit).map(\.text) == found)
        }
    }
}
