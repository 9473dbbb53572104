import Replication
import Testing

@Suite("Register tables")
struct RegisterTableTests {
    @Test("A table behaves like a dictionary", arguments: 0..<20 as Range<UInt64>)
    func model(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        var table = RegisterTable<Int>(seed: random.next())
        var model: [RegisterKey: Int] = [:]
        // Use few keys, so that each is inserted and removed often. Some are long.
        let keys = (0..<UInt64.random(in: 1...200, using: &random)).map { index in
            RegisterKey(index % 5 == 0 ? "umail\(index)@somewhere.example" : "n1212555\(1000 + index)")
        }
        for step in 0..<3_000 {
            let key = keys[Int(UInt64.random(in: 0..<UInt64(keys.count), using: &random))]
            switch UInt64.random(in: 0..<7, using: &random) {
            case 0, 1:
                table[key] = step
                model[key] = step
            case 2:
                table[key] = nil
                model[key] = nil
            case 3:
                table[key]? += 1
                model[key]? += 1
            case 4:
                let isThere = table.with(key) { $0 += 1 } != nil
                #expect(isThere == (model[key] != nil))
                model[key]? += 1
            case 5:
                table.remove(key)
                model[key] = nil
            default:
                #expect(table[key] == model[key], "seed \(seed), step \(step)")
            }
        }
        #expect(table.count == model.count && table.isEmpty == model.isEmpty)
        for key in keys { #expect(table[key] == model[key], "seed \(seed), \(key)") }
        #expect(Dictionary(uniqueKeysWithValues: table.elements.map { ($0.key, $0.value) }) == model, "seed \(seed)")
    }

    @Test("The elements of a range are found in tables of any size", arguments: [500, 12_000])
    func range(count: Int) throws {
        var random = SplitMix64(seed: UInt64(count))
        var table = RegisterTable<Int>(seed: 1)
        for value in 0..<count {
            let digits = UInt64.random(in: 10_000..<100_000, using: &random)
            table[RegisterKey(value % 7 == 0 ? "b121255\(digits % 10)-\(digits % 9)" : "n121255\(digits)")] = value
        }
        let range = try #require(RegisterKey("n12125551000").place?.range)
        var found: [Int: Int] = [:]
        table.forEach(in: range) { found[$0] = $1 }
        let expected = table.elements.compactMap { element in
            element.key.place.flatMap { $0.range == range ? ($0.index, element.value) : nil }
        }
        #expect(found == Dictionary(uniqueKeysWithValues: expected))
        #expect(!found.isEmpty)
    }

    @Test(
        "A range excludes removed elements and keys that only begin like its own",
        arguments: ["n1230001", "n12125550001", "n121255501230001", "n1212555012340001", "b1212555-1", "b1212555"]
    )
    func neighbors(text: String) throws {
        let range = try #require(RegisterKey(text).place?.range)
        var table = RegisterTable<Int>(seed: 1)
        let others = [text + "0", String(text.dropLast()), "u" + text.dropFirst(), "n12125560001", "b1213555-1"]
        for other in others { table[RegisterKey(other)] = -1 }
        let places = [0, 7, range.places.upperBound - 1]
        for place in places + [5] { table[range.key(at: place)] = place }
        table.remove(range.key(at: 5))
        var found: [Int: Int] = [:]
        table.forEach(in: range) { found[$0] = $1 }
        #expect(found == Dictionary(uniqueKeysWithValues: zip(places, places)))
    }

    @Test("The order of elements does not depend on the hash seed")
    func order() {
        var orders: Set<[RegisterKey]> = []
        for seed in 0..<10 as Range<UInt64> {
            var table = RegisterTable<Int>(seed: seed)
            for index in 0..<100 { table[RegisterKey("n12125550\(100 + index)")] = index }
            for index in stride(from: 0, to: 100, by: 3) { table[RegisterKey("n12125550\(100 + index)")] = nil }
            for index in 0..<20 { table[RegisterKey("n12125550\(300 + index)")] = index }
            orders.insert(table.elements.map(\.key))
        }
        #expect(orders.count == 1)
    }
}
