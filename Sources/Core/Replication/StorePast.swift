/// A state of a store, together with the run of its node that this state belongs to.
public struct StoreMark: Hashable, Sendable {
    public let run: UInt64
    public let witness: StoreWitness

    public init(run: UInt64, witness: StoreWitness) {
        self.run = run
        self.witness = witness
    }
}

/// The runs of a node that advanced its store, which make the store's past recognizable (safety rule 15).
///
/// A store that was rolled back and then kept voting reaches its lost witness again, but in another run.
public struct StorePast: Hashable, Sendable {
    /// The number of runs to remember. A state from before them is judged by its witness alone.
    static let limit = 1_024

    /// Each run with the witness that it began from, oldest first.
    public private(set) var beginnings: [StoreMark]

    public init(beginnings: [StoreMark] = []) {
        self.beginnings = beginnings
    }

    /// Records that a run is about to advance the store for the first time.
    public mutating func begin(_ run: UInt64, from witness: StoreWitness) {
        beginnings = beginnings.suffix(Self.limit - 1) + [StoreMark(run: run, witness: witness)]
    }

    /// Returns the run in which the store reached a state, or `nil` if that was before the runs that it remembers.
    public func run(reaching witness: StoreWitness) -> UInt64? {
        beginnings.last { $0.witness.isBehind(witness) }?.run
    }

    /// Whether a store that is now at `current` has lost a state that a peer saw.
    public func lacks(_ seen: StoreMark, at current: StoreWitness) -> Bool {
        current.isBehind(seen.witness) || run(reaching: seen.witness).map { $0 != seen.run } ?? false
    }
}
