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
    [.accept(key, row, replacing: 0, settledBase: nil), .chosen(key, row)]
}

extension IndexRules {
    static let none = IndexRules { _, _ in [] }

    /// Gives a version one row: "w", its content, a period and the key.
    static let listingContent = IndexRules(version: "content", forEachRow: addWordRow)

    @Sendable static func addWordRow(_ key: RegisterKey, _ version: Version, _ body: (UnsafeRawBufferPointer) -> Void) {
        (Array("w".utf8) + version.content + ".\(key)".utf8).withUnsafeBytes(body)
    }

    init(
        lasting: @escaping @Sendable ([[UInt8]]) -> [[UInt8]] = { _ in [] },
        keepsHistory: @escaping @Sendable (RegisterKey) -> Bool = { _ in true },
        _ rows: @escaping @Sendable (RegisterKey, Version) -> [[UInt8]]
    ) {
        self.init(version: "test", lasting: lasting, keepsHistory: keepsHistory) { key, version, body in
            for row in rows(key, version) { row.withUnsafeBytes(body) }
        }
    }
}
