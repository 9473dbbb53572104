import Paxos
import Replication
import Storage
import Testing

/// The rules used here: the content lists the index rows, one for each byte.
@Suite("Index rows")
struct IndexTests {
    let directory: TemporaryDirectory
    let driver: StoreDriver
    let key = RegisterKey("n1")

    init() throws {
        directory = try TemporaryDirectory()
        let rules = IndexRules { key, version in version.content.map { [$0] + Array(key.text.utf8) } }
        driver = try StoreDriver(in: directory, rules: rules)
    }

    private var rows: [UInt8] { driver.store.indexScan(prefix: [], limit: 100).map { $0[0] } }

    @Test(
        "Index rows are added when their version is chosen, and removed when the successor is, unless it has them too"
    )
    func follow() {
        let first = sampleVersion(1, content: [1, 2])
        let firstRow = sampleRow(first, at: 1)
        driver.write(.accept(key, firstRow, replacing: 0, settledBase: nil))
        driver.write(.chosen(key, firstRow))
        #expect(rows == [1, 2])
        let second = sampleVersion(2, after: first, content: [2, 3])
        let secondRow = sampleRow(second, at: 2)
        driver.write(.accept(key, secondRow, replacing: 1, settledBase: first))
        #expect(rows == [1, 2], "a pending version changes nothing")
        driver.write(.chosen(key, secondRow))
        #expect(rows == [2, 3])
    }

    @Test("Rows that arrive scattered over many batches, with deletions between them, are read in order")
    func scattered() {
        var random = SplitMix64(seed: 33)
        var expected: Set<[UInt8]> = []
        var keys: [RegisterKey] = []
        for position in 1...60 as ClosedRange<UInt64> {
            let key = RegisterKey("\(position % 3 == 0 ? "b" : "n")\(random.next())")
            let content = (0..<6).map { _ in UInt8.random(in: 0..<8, using: &random) }
            let row = sampleRow(sampleVersion(1, content: content), at: position)
            driver.write(chosenAtOnce(key, row))
            keys.append(key)
            expected.formUnion(content.map { [$0] + key.bytes })
            driver.store.forgetIndex([[content[0]] + key.bytes])
            expected.remove([content[0]] + key.bytes)
        }
        let found = driver.store.indexScan(prefix: [], limit: 1_000)
        #expect(found == expected.sorted { $0.lexicographicallyPrecedes($1) })
        #expect(keys.map { driver.store.register($0)?.feedSequence } == (1...60).map { UInt64($0) })
    }

    @Test("A lasting row stays when the next version is chosen, even if it is the version's own row")
    func lasting() throws {
        let rules = IndexRules(lasting: { $0.filter { $0[0] >= 0x80 } }) { _, version in version.content.map { [$0] } }
        let driver = try StoreDriver(in: TemporaryDirectory(), rules: rules)
        let first = sampleVersion(1, content: [1, 0x81])
        let firstRow = sampleRow(first, at: 1)
        driver.write(.accept(key, firstRow, replacing: 0, settledBase: nil))
        driver.write(.chosen(key, firstRow))
        let second = sampleVersion(2, after: first, content: [2])
        let secondRow = sampleRow(second, at: 2)
        driver.write(.accept(key, secondRow, replacing: 1, settledBase: first))
        driver.write(.chosen(key, secondRow))
        #expect(driver.store.indexScan(prefix: [], limit: 100) == [[2], [0x81]])
        driver.store.forgetIndex([[0x81]])
        #expect(driver.store.indexScan(prefix: [], limit: 100) == [[2]])
    }

    @Test("Where history is not kept, only the version that a pending one might fall back to remains")
    func withoutHistory() throws {
        let forgotten = RegisterKey("m0a1b")
        let rules = IndexRules(keepsHistory: { $0.kind != "m" }) { _, _ in [] }
        let driver = try StoreDriver(in: TemporaryDirectory(), rules: rules)
        for (key, start) in [(forgotten, UInt64(0)), (RegisterKey("m0a1c"), 10), (RegisterKey("n1"), 20)] {
            var base: Version?
            for number in 1...UInt64(5) {
                let version = sampleVersion(number, after: base)
                let row = sampleRow(version, at: start + number)
                let replaced = base == nil ? 0 : start + number - 1
                driver.write(.accept(key, row, replacing: replaced, settledBase: base))
                #expect(driver.store.chosenVersion(key)?.version == base, "\(key), \(number)")
                driver.write(.chosen(key, row))
                base = version
            }
        }
        #expect(driver.store.history(forgotten).map(\.number) == [4, 5])
        #expect(driver.store.history(RegisterKey("m0a1c")).map(\.number) == [4, 5])
        #expect(driver.store.history(RegisterKey("n1")).map(\.number) == [1, 2, 3, 4, 5])
    }

    @Test("Order within one batch is kept")
    func oneBatch() {
        let first = sampleVersion(1, content: [1])
        let second = sampleVersion(2, after: first, content: [2])
        let third = sampleVersion(3, after: second, content: [1])
        let rowTwo = sampleRow(second, at: 2)
        let rowThree = sampleRow(third, at: 3)
        driver.write(
            .accept(key, sampleRow(first, at: 1), replacing: 0, settledBase: nil),
            .accept(key, rowTwo, replacing: 1, settledBase: first),
            .chosen(key, rowTwo),
            .accept(key, rowThree, replacing: 2, settledBase: second),
            .chosen(key, rowThree)
        )
        #expect(rows == [1])
        #expect(driver.store.history(key).map(\.number) == [1, 2, 3])
        #expect(driver.store.recover().feedSequence == 3)
        let range = FeedRange(after: 0, through: 3, withVersions: true)
        #expect(driver.store.feed(range, limit: 9, limitBytes: 999).entries.map(\.sequence) == [3])
    }

    @Test("A walk reaches the same rows as a scan, however far it skips")
    func walk() {
        let row = sampleRow(sampleVersion(1, content: (0..<100).map { $0 * 2 }), at: 1)
        driver.write(chosenAtOnce(key, row))
        let own = Array(key.text.utf8)
        for distance in [1, 3, 9, 30, 250] {
            let walk = driver.store.index(prefix: [], from: [3])
            #expect(walk.row == [4] + own)
            for place in stride(from: 5, to: 256, by: distance) {
                #expect(walk.advance(to: [UInt8(place)]) >= 0)
                #expect(walk.row == driver.store.indexScan(prefix: [], after: [UInt8(place)], limit: 1).first)
            }
        }
        let walk = driver.store.index(prefix: [8], from: [2])
        #expect(walk.row == [8] + own)
        #expect(walk.advance(to: [4]) == 0)
        #expect(walk.row == [8] + own, "never back")
        walk.next()
        #expect(walk.row == nil, "the next row begins otherwise")
        #expect(driver.store.index(prefix: [8], from: [9]).row == nil)
    }

    @Test("Scans stay within their prefix, page by page, up to the last byte")
    func scans() {
        let row = sampleRow(sampleVersion(1, content: [0, 5, 0xfe, 0xff]), at: 1)
        driver.write(chosenAtOnce(key, row))
        func scan(_ prefix: [UInt8], after: [UInt8]? = nil, limit: Int = 10) -> [UInt8] {
            driver.store.indexScan(prefix: prefix, after: after, limit: limit).map { $0[0] }
        }
        #expect(scan([5]) == [5])
        #expect(scan([0xff]) == [0xff])
        #expect(scan([0xfe, 0x6e]) == [0xfe])
        #expect(scan([], limit: 2) == [0, 5])
        #expect(scan([], after: [5] + Array(key.text.utf8)) == [0xfe, 0xff])
        #expect(scan([5], after: [5] + Array(key.text.utf8)) == [])
        #expect(scan([5], after: [9]) == [])
        #expect(scan([5], after: [1]) == [5])
        #expect(scan([], limit: 0) == [])
    }
}
