import Paxos
import Replication
import Storage
import Testing

/// What a node shows of registers: chosen versions, never pending ones.
@Suite("The local view")
struct ViewTests {
    let directory: TemporaryDirectory
    let driver: StoreDriver
    let key = RegisterKey("n12125551000")

    init() throws {
        directory = try TemporaryDirectory()
        driver = try StoreDriver(in: directory)
    }

    private var store: Store { driver.store }

    @Test("An untouched register has no view")
    func untouched() {
        #expect(store.chosenVersion(key) == nil)
        #expect(store.register(key) == nil)
        #expect(store.history(key).isEmpty)
    }

    @Test("A bulk read matches single reads, in any order and with untouched or duplicate registers")
    func many() {
        let keys = (0..<200 as Range<UInt64>).map { RegisterKey("n\($0 * 7_919 % 1_000)") }
        for (index, key) in keys.enumerated() where index % 3 > 0 {
            let version = sampleVersion(1, mark: UInt64(index))
            driver.write(.accept(key, sampleRow(version, at: UInt64(index + 1)), replacing: 0, settledBase: nil))
        }
        let asked = keys + keys.prefix(5)
        #expect(store.registers(asked) == asked.map(store.register))
        #expect(store.registers(asked).count { $0 != nil } == 133 + 3)
        #expect(store.registers([]).isEmpty)
    }

    @Test("While a version is pending, the view shows the previous one")
    func pending() {
        let first = sampleVersion(1)
        let firstRow = sampleRow(first, round: 1, at: 1)
        driver.write(.accept(key, firstRow, replacing: 0, settledBase: nil))
        #expect(store.register(key) == firstRow)
        #expect(store.chosenVersion(key) == ChosenVersion(key: key, version: nil, ballot: nil, isPending: true))
        #expect(store.scanChosen(KeyRange(prefix: ""), limit: 10).isEmpty)

        driver.write(.chosen(key, firstRow))
        let view = store.chosenVersion(key)
        #expect(view == ChosenVersion(key: key, version: first, ballot: firstRow.accepted.ballot, isPending: false))
        #expect(view?.version?.content == first.content)

        let second = sampleVersion(2, after: first)
        let secondRow = sampleRow(second, round: 2, at: 2)
        driver.write(.accept(key, secondRow, replacing: 1, settledBase: first))
        #expect(store.chosenVersion(key) == ChosenVersion(key: key, version: first, ballot: nil, isPending: true))
        #expect(store.chosenVersion(key)?.version?.content == first.content)
        #expect(store.history(key) == [first])

        driver.write(.chosen(key, secondRow))
        #expect(store.chosenVersion(key)?.version == second)
        #expect(store.history(key) == [first, second])
    }

    @Test("If a pending version's base is unknown, the view shows the last version known to be chosen")
    func pendingWithoutBase() {
        let first = sampleVersion(1)
        let missed = sampleVersion(2, after: first)
        let row = sampleRow(sampleVersion(3, after: missed), at: 1)
        driver.write(.accept(key, row, replacing: 0, settledBase: nil))
        #expect(store.chosenVersion(key) == ChosenVersion(key: key, version: nil, ballot: nil, isPending: true))
        // An adjacent row does not belong to this register.
        driver.write(.history(RegisterKey("n1212555100"), first), .history(RegisterKey("n121255510000"), first))
        #expect(store.chosenVersion(key)?.version == nil)
        driver.write(.history(key, first))
        #expect(store.chosenVersion(key) == ChosenVersion(key: key, version: first, ballot: nil, isPending: true))
        driver.write(.history(key, missed))
        #expect(store.chosenVersion(key)?.version == missed)
    }

    @Test("A chosen version that is voted on again stays visible if the history has it")
    func chosenBefore() {
        let version = sampleVersion(1)
        driver.write(.accept(key, sampleRow(version, round: 1, at: 1), replacing: 0, settledBase: nil))
        driver.write(
            .accept(key, sampleRow(version, round: 2, at: 2), replacing: 1, settledBase: nil),
            .history(key, version)
        )
        #expect(store.chosenVersion(key)?.version == version)
        #expect(store.chosenVersion(key)?.isPending == false)
        #expect(store.history(key) == [version], "once, though the history has it too")
    }

    @Test("The settled position alone makes acceptances chosen")
    func settledPosition() throws {
        let row = sampleRow(sampleVersion(1), at: 1)
        driver.write(.accept(key, row, replacing: 0, settledBase: nil), .settledThrough(1))
        #expect(store.chosenVersion(key)?.isPending == false)
        driver.close()
        let again = try StoreDriver(in: directory)
        #expect(again.store.chosenVersion(key)?.isPending == false)
        #expect(again.store.recover().unsettled.isEmpty)
    }

    @Test(
        "A bulk view matches the single views, including for adjacent registers in a range",
        arguments: [0, 12_125_550_100]
    )
    func manyAtOnce(from start: Int) {
        var keys: [RegisterKey] = []
        for index in 0..<100 {
            let key = RegisterKey("n\(start + index * 7 % 100)")
            keys.append(key)
            // Some are untouched, some pending, some have a version before the pending one.
            guard index % 5 > 0 else { continue }
            let first = sampleVersion(1, mark: UInt64(index))
            let row = sampleRow(first, at: UInt64(2 * index + 1))
            driver.write(.accept(key, row, replacing: 0, settledBase: nil))
            guard index % 5 > 1 else { continue }
            driver.write(.chosen(key, row))
            guard index % 5 == 2 else { continue }
            let second = sampleRow(sampleVersion(2, after: first), round: 2, at: UInt64(2 * index + 2))
            driver.write(.accept(key, second, replacing: row.feedSequence, settledBase: first))
        }
        keys.append(keys[3])
        #expect(store.chosenVersions(keys) == keys.map(store.chosenVersion))
        #expect(store.chosenVersions(keys).count { $0?.version != nil } == 61)
        #expect(store.chosenVersions([]) == [])
    }

    @Test("Lists come in key order, page by page, without pending registers")
    func pages() {
        let keys = ["a1", "a12", "a2", "b", "b1", "~"].map { RegisterKey($0) }
        for (index, key) in keys.enumerated() {
            let row = sampleRow(sampleVersion(1, mark: UInt64(index)), at: UInt64(index + 1))
            for write in chosenAtOnce(key, row) where key.text != "a2" || write.mustSync { driver.write(write) }
        }
        func texts(_ range: KeyRange, limit: Int = 10) -> [String] {
            store.scanChosen(range, limit: limit).map(\.key.text)
        }
        #expect(texts(KeyRange(prefix: "")) == ["a1", "a12", "b", "b1", "~"])
        #expect(texts(KeyRange(prefix: "a")) == ["a1", "a12"])
        #expect(texts(KeyRange(prefix: "~")) == ["~"])
        #expect(texts(KeyRange(prefix: "a1"), limit: 1) == ["a1"])
        #expect(texts(KeyRange(prefix: "a1").after(keys[0]), limit: 1) == ["a12"])
        #expect(texts(KeyRange(prefix: "a1").after(keys[1])) == [])
        #expect(texts(KeyRange(prefix: "a").after(RegisterKey("b"))) == [])
        #expect(texts(KeyRange(prefix: ""), limit: 0) == [])

        var visited: [String] = []
        var contents = 0
        store.scanKeys(KeyRange(prefix: "")) { register in
            visited.append(register.key.text)
            if register.chosenVersion()?.version != nil { contents += 1 }
            return visited.count < 4 ? .next : .stop
        }
        #expect(visited == ["a1", "a12", "a2", "b"])
        #expect(contents == 3)
    }

    @Test("History is read by version number and skips missed versions")
    func history() {
        var versions: [Version] = []
        for number in 1...6 as ClosedRange<UInt64> { versions.append(sampleVersion(number, after: versions.last)) }
        let row = sampleRow(versions[5], at: 1)
        driver.write(.accept(key, row, replacing: 0, settledBase: versions[4]), .history(key, versions[1]))
        driver.write(.history(key, versions[0]), .chosen(key, row))
        // A register whose key begins with this one's is another register.
        driver.write(.history(RegisterKey(key.text + "0"), versions[2]))
        #expect(store.history(key).map(\.number) == [1, 2, 5, 6])
        #expect(store.history(key).map(\.content) == [0, 1, 4, 5].map { versions[$0].content })
        #expect(store.history(key, from: 2, through: 5).map(\.number) == [2, 5])
        #expect(store.history(key, from: 6).map(\.number) == [6])
        #expect(store.history(key, from: 7).isEmpty)
        #expect(store.history(key, limit: 2).map(\.number) == [1, 2])
    }

    @Test("A hot register's view follows every change")
    func hot() throws {
        let directory = try TemporaryDirectory()
        let driver = try StoreDriver(in: directory, options: StoreOptions(hotKind: UInt8(ascii: "b")))
        let key = RegisterKey("b1212555")
        #expect(driver.store.chosenVersion(key) == nil)
        var base: Version?
        for number in 1...3 as ClosedRange<UInt64> {
            let row = sampleRow(sampleVersion(number, after: base), at: number)
            driver.write(.accept(key, row, replacing: number - 1, settledBase: base))
            #expect(driver.store.chosenVersion(key)?.version == base)
            driver.write(.chosen(key, row))
            base = row.accepted.version
            for _ in 0..<2 { #expect(driver.store.chosenVersion(key)?.version == base) }
        }
        withExtendedLifetime(directory) { driver.close() }
    }
}
