import Paxos
import Replication
import Storage

/// The `number`th version of a chain, distinguished by `mark`.
func sampleVersion(_ number: UInt64, after base: Version? = nil, mark: UInt64 = 0, content: [UInt8]? = nil) -> Version {
    var random = SplitMix64(seed: number &* 1_000_003 &+ mark)
    return Version(
        number: number,
        base: base?.hash ?? .none,
        content: content ?? Array("version \(number), mark \(mark)".utf8),
        hash: ValueHash(high: random.next(), low: random.next())
    )
}

func sampleRow(_ version: Version, round: UInt64 = 1, at position: UInt64) -> StoredRegister {
    StoredRegister(
        accepted: Accepted(ballot: Ballot(epoch: 1, round: round, node: NodeID(1)), version: version),
        feedSequence: position
    )
}

/// Accepts the first version of a register and knows at once that it is chosen.
func chosenAtOnce(_ key: RegisterKey, _ row: StoredRegister) -> [StoreWrite] {
    [.accept(key, row, replacing: 0, settledBase: nil), .chosen(key, row, previous: nil)]
}

extension IndexRules {
    /// Gives a version one deferred row: "w", its content, a period and the key.
    static let deferringContent = IndexRules(
        deferred: DeferredRows(prefix: Array("w".utf8)) { key, version, body in body(wordRow(key, version)) }
    ) { _, _ in [] }

    static func wordRow(_ key: RegisterKey, _ version: Version) -> [UInt8] {
        Array("w".utf8) + version.content + ".\(key)".utf8
    }
}

extension Store {
    /// The deferred rows as a search sees them.
    var deferredRows: [[UInt8]] {
        let walk = index(prefix: Array("w".utf8), from: [])
        var rows: [[UInt8]] = []
        while let row = walk.row {
            rows.append(row)
            walk.next()
        }
        return rows
    }
}
