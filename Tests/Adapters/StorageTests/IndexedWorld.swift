import Paxos
import Replication
import Storage
import Testing

/// Makes the writes of a replica at random: races, missed versions, repeated acceptances and late announcements.
///
/// A version's content is words. Each has a row, and the first one is also the number's state. The rows of words with an
/// L last, as does a mark of a changed state. A word with an S is a secret that no other version has.
struct IndexedWorld {
    private struct Register {
        var row: StoredRegister
        var isChosen: Bool
        /// The chosen versions, including those that this node has missed.
        var chain: [Version]
        var missed: [Version] = []
    }

    var random: SplitMix64
    private var registers: [RegisterKey: Register] = [:]
    private var position: UInt64 = 0

    init(seed: UInt64) { random = SplitMix64(seed: seed) }

    static func rules(version: Int = 1) -> IndexRules {
        IndexRules(
            version: "\(version)",
            lasting: { $0.compactMap { isLasting($0) ? $0 : $0[0] == UInt8(ascii: "h") ? mark(of: $0) : nil } },
            outlivesErasure: { isLasting($0) },
            notePrefixes: [Array("note".utf8)]
        ) { key, version, body in for row in rows(key, version) { row.withUnsafeBytes(body) } }
    }

    static func words(_ version: Version) -> [String] {
        String(decoding: version.content, as: UTF8.self).split(separator: " ").map(String.init)
    }

    static func rows(_ key: RegisterKey, _ version: Version) -> [[UInt8]] {
        let (digits, words) = (key.text.dropFirst(), words(version))
        return (["h\(digits).\(words[0])"] + words.map { "w\($0).\(digits)" }).map { Array($0.utf8) }
    }

    private static func isLasting(_ row: [UInt8]) -> Bool { row.starts(with: "wL".utf8) || row[0] == UInt8(ascii: "p") }

    private static func mark(of row: [UInt8]) -> [UInt8] {
        "p".utf8 + row.dropFirst().prefix { $0 != UInt8(ascii: ".") }
    }

    mutating func below(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }

    /// Numbers of two lengths, some adjacent and some far apart.
    mutating func key() -> RegisterKey {
        let place = below(300)
        return RegisterKey("n1\(place % 3 == 0 ? 9_990 + place : place * place * 977)")
    }

    mutating func step() -> [StoreWrite] {
        let key = key()
        switch below(12) {
        case 0..<4: return accept(key)
        case 4..<8: return accept(key) + choose(key)
        case 8: return registers.keys.sorted().filter { _ in below(2) == 0 }.flatMap { choose($0) }
        case 9:
            guard registers[key]?.isChosen == true, let version = registers[key]?.missed.popLast() else { return [] }
            return [.history(key, version)]
        default:
            let open = registers.values.filter { !$0.isChosen }.map(\.row.feedSequence).min()
            return [.settledThrough(open.map { $0 - 1 } ?? position)]
        }
    }

    /// After a crash, some chosen acceptances are open again. They remain the only ones that can be chosen.
    mutating func reopen(_ store: Store) -> [StoreWrite] {
        store.recover().unsettled.compactMap { open in
            registers[open.key].flatMap { $0.isChosen ? .chosen(open.key, $0.row) : nil }
        }
    }

    private mutating func version(after base: Version?) -> Version {
        var words = (0...below(4)).map { _ in ["A", "AN", "ANN", "B2", "10025", "L1", "L22"][below(7)] }
        if below(4) == 0 { words.append("S" + String((0..<14).map { _ in Array("bcdfghjkmnpqrtvxz")[below(17)] })) }
        let content = Array(words.joined(separator: " ").utf8)
        return sampleVersion((base?.number ?? 0) + 1, after: base, mark: random.next(), content: content)
    }

    private mutating func accept(_ key: RegisterKey) -> [StoreWrite] {
        let old = registers[key]
        let held = old?.row.accepted.version
        var (chain, missed) = (old?.chain ?? [], old?.missed ?? [])
        // Otherwise a pending version loses its race.
        if let held, held != chain.last, below(2) == 0 { chain.append(held) }
        if below(6) == 0 {
            chain.append(version(after: chain.last))
            missed += chain.suffix(1)
        }
        let isRepeated = held != nil && held == chain.last && old?.isChosen == true && below(8) == 0
        let version = isRepeated ? chain[chain.count - 1] : version(after: chain.last)
        let base = !isRepeated && held == chain.last ? held : nil
        position += 1
        let row = sampleRow(version, round: position, at: position)
        registers[key] = Register(row: row, isChosen: false, chain: chain, missed: missed)
        let kept: [StoreWrite] = held.flatMap { old?.isChosen == true && base == nil ? [.history(key, $0)] : nil } ?? []
        return kept + [.accept(key, row, replacing: old?.row.feedSequence ?? 0, settledBase: base)]
    }

    private mutating func choose(_ key: RegisterKey) -> [StoreWrite] {
        guard var register = registers[key], !register.isChosen else { return [] }
        register.isChosen = true
        if register.chain.last != register.row.accepted.version { register.chain.append(register.row.accepted.version) }
        registers[key] = register
        return [.chosen(key, register.row)]
    }

    // MARK: - Checking

    /// Compares the index with the records, and then every kind of walk with the plain one.
    mutating func check(_ store: Store, sourceLocation: SourceLocation = #_sourceLocation) throws {
        let all = store.indexScan(prefix: [], limit: .max)
        var (current, lasting, allowed): (Set<[UInt8]>, Set<[UInt8]>, Set<[UInt8]>) = ([], [], [])
        for key in store.histories(after: nil, through: nil, limit: .max, depth: 1).map(\.chosen.key) {
            let versions = store.history(key).map { Self.rows(key, $0) }
            if let shown = store.chosenVersion(key)?.version { current.formUnion(Self.rows(key, shown)) }
            lasting.formUnion(versions.joined().filter(Self.isLasting))
            if Set(versions.map { $0[0] }).count > 1 { lasting.insert(Self.mark(of: versions[0][0])) }
            let chosen = (registers[key]?.chain ?? []).map { Self.rows(key, $0) }
            allowed.formUnion(chosen.joined().filter(Self.isLasting) + chosen.map { Self.mark(of: $0[0]) })
        }
        func text(_ rows: Set<[UInt8]>) -> [String] { rows.map { String(decoding: $0, as: UTF8.self) } }
        try #require(text(current.union(lasting).subtracting(all)) == [], "missing", sourceLocation: sourceLocation)
        try #require(
            text(Set(all).subtracting(current).subtracting(allowed)) == [],
            "stale",
            sourceLocation: sourceLocation
        )
        try #require(zip(all, all.dropFirst()).allSatisfy { $0.lexicographicallyPrecedes($1) })
        for _ in 0..<4 where !all.isEmpty { try checkWalks(store, all) }
    }

    private mutating func checkWalks(_ store: Store, _ all: [[UInt8]]) throws {
        let prefix = Array(all[below(all.count)].prefix(below(5)))
        let expected = all.filter { $0.starts(with: prefix) }
        let places = (0..<6).map { _ in Array(all[below(all.count)].dropLast(below(3))) + [[], [0], [0x7E]][below(3)] }
            .sorted { $0.lexicographicallyPrecedes($1) }
        var rest = expected.drop { $0.lexicographicallyPrecedes(places[0]) }
        #expect(
            store.indexScan(prefix: prefix, after: places[0], limit: 70)
                == Array(rest.drop { $0 == places[0] }.prefix(70))
        )
        let walk = store.index(prefix: prefix, from: places[0])
        for place in places {
            _ = walk.advance(to: place)
            rest = rest.drop { $0.lexicographicallyPrecedes(place) }
            try #require(walk.row == rest.popFirst())
            walk.next()
            let limit = 1 + below(200)
            let before = expected.filter { $0.lexicographicallyPrecedes(place) }.suffix(limit).reversed()
            try #require(store.indexRows(prefix: prefix, before: place, limit: limit) == Array(before))
        }
    }
}
