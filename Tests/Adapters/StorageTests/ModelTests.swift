import Paxos
import Replication
import Storage
import Testing

/// Random histories against a plain dictionary.
@Suite("Store and model")
struct ModelTests {
    private struct Register {
        var row: StoredRegister
        var isChosen: Bool
        var chosen: [Version]
    }

    private struct Model {
        var registers: [RegisterKey: Register] = [:]
        var position: UInt64 = 0
        var round: UInt64 = 0

        var unsettled: [RecoveredState.Unsettled] {
            registers.filter { !$0.value.isChosen }
                .map { key, register in
                    RecoveredState.Unsettled(
                        key: key,
                        ballot: register.row.accepted.ballot,
                        feedSequence: register.row.feedSequence
                    )
                }
                .sorted { $0.feedSequence < $1.feedSequence }
        }

        /// Up to here nothing is open.
        var settledThrough: UInt64 { unsettled.first.map { $0.feedSequence - 1 } ?? position }

        mutating func step(_ random: inout SplitMix64) -> [StoreWrite] {
            let key = RegisterKey("k\(UInt64.random(in: 0..<12, using: &random))")
            switch UInt64.random(in: 0..<10, using: &random) {
            case 0..<5: return accept(key, mark: random.next())
            case 5..<9: return choose(key)
            default: return [.settledThrough(settledThrough)]
            }
        }

        /// A successor of the chosen version, whatever is pending.
        private mutating func accept(_ key: RegisterKey, mark: UInt64) -> [StoreWrite] {
            position += 1
            round += 1
            let old = registers[key]
            let base = old?.chosen.last
            let version = sampleVersion((base?.number ?? 0) + 1, after: base, mark: mark)
            let row = sampleRow(version, round: round, at: position)
            registers[key] = Register(row: row, isChosen: false, chosen: old?.chosen ?? [])
            let isBaseHeld = base != nil && old?.row.accepted.version == base
            return [
                .accept(
                    key,
                    row,
                    replacing: old?.row.feedSequence ?? 0,
                    settledBase: isBaseHeld ? base : nil
                )
            ]
        }

        private mutating func choose(_ key: RegisterKey) -> [StoreWrite] {
            guard let register = registers[key], !register.isChosen else { return [] }
            registers[key]?.isChosen = true
            registers[key]?.chosen.append(register.row.accepted.version)
            return [.chosen(key, register.row)]
        }
    }

    /// Test with no room for marks, with some room, and with more than enough.
    @Test(
        "Every view agrees with the model, before and after a restart",
        arguments: 0..<12 as Range<UInt64>,
        [0, 3, 1_000]
    )
    func agree(seed: UInt64, markLimit: Int) throws {
        var random = SplitMix64(seed: seed)
        let directory = try TemporaryDirectory()
        var model = Model()
        for _ in 0..<3 {
            let rules = IndexRules { _, version in [version.content] }
            // The feed is read from the disk, from memory, and from either.
            let options = StoreOptions(markLimit: markLimit, feedTail: [1, 17, 1_000][Int(seed % 3)])
            let driver = try StoreDriver(in: directory, options: options, rules: rules)
            let recovered = driver.store.recover()
            #expect(recovered.unsettled == model.unsettled)
            #expect(recovered.feedSequence == model.position)
            for step in 0..<100 {
                for write in model.step(&random) { driver.enqueue(write) }
                // Batches of many sizes.
                if UInt64.random(in: 0..<8, using: &random) == 0 { driver.write() }
                if step % 25 == 24 {
                    driver.write()
                    compare(driver.store, model)
                }
            }
            driver.close()
        }
    }

    @Test(
        "Reading many registers at once gives the same results as reading each one",
        arguments: 0..<4 as Range<UInt64>
    )
    func many(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let directory = try TemporaryDirectory()
        let driver = try StoreDriver(in: directory)
        // Adjacent numbers across two ranges, longer numbers and CO codes between them, and some isolated ones.
        var keys = (9_900..<10_100).flatMap { ["n1212\(5_540_000 + $0)", "n1212\(5_540_000 + $0)7"] }
        keys += (2_000..<2_060).map { "b1212\($0 / 10)-\($0 % 10)" } + ["b1212203", "o9104", "n13125550000"]
        for (place, key) in keys.enumerated() where random.next() % 4 > seed {
            let row = sampleRow(sampleVersion(1, mark: UInt64(place)), at: UInt64(place + 1))
            driver.enqueue(.accept(RegisterKey(key), row, replacing: 0, settledBase: nil))
        }
        driver.write()
        let some = keys.filter { $0.count != 13 || random.next() % 50 == 0 }
        let asked = (some + some.prefix(30)).shuffled(using: &random).map { RegisterKey($0) }
        #expect(driver.store.registers(asked) == asked.map(driver.store.register))
        withExtendedLifetime(directory) { driver.close() }
    }

    private func compare(_ store: Store, _ model: Model) {
        for (key, register) in model.registers {
            let view = store.chosenVersion(key)
            #expect(view?.version == register.chosen.last)
            #expect(view?.isPending == !register.isChosen)
            #expect(store.register(key) == register.row)
            #expect(store.history(key) == register.chosen)
        }
        let shown = model.registers.filter { !$0.value.chosen.isEmpty }
        let scanned = store.scanChosen(KeyRange(prefix: ""), limit: 100)
        var skimmed: [[UInt8]?] = []
        var rest: KeyRange? = KeyRange(prefix: "")
        while let range = rest { rest = store.skim(range, limit: 3) { skimmed.append(Array($1)) }.map(range.after) }
        #expect(skimmed == scanned.map { $0.version?.content })
        #expect(scanned.map(\.key) == shown.keys.sorted())
        #expect(scanned.map(\.version) == shown.sorted { $0.key < $1.key }.map(\.value.chosen.last))

        let range = FeedRange(after: 0, through: .max, withVersions: true)
        let page = store.feed(range, limit: 100, limitBytes: 1_000_000)
        let expected = model.registers.filter { $0.value.row.feedSequence <= model.settledThrough }
            .sorted { $0.value.row.feedSequence < $1.value.row.feedSequence }
        #expect(page.entries.map(\.key) == expected.map(\.key))
        #expect(page.entries.map(\.version) == expected.map(\.value.row.accepted.version))
        for after in 0...model.settledThrough {
            let part = store.feed(
                FeedRange(after: after, through: .max, withVersions: false),
                limit: 3,
                limitBytes: 1_000
            )
            let rest = expected.map(\.value.row.feedSequence).filter { $0 > after }
            #expect(part.entries.map(\.sequence) == Array(rest.prefix(3)))
            #expect(part.next < rest.dropFirst(3).first ?? model.settledThrough + 1)
        }

        let indexed = Set(store.indexScan(prefix: [], limit: 10_000))
        #expect(indexed == Set(shown.values.compactMap(\.chosen.last?.content)))
    }
}
