import Numbering

/// How many numbers of each carrier are in each state.
public struct NumberCounts: Sendable {
    public struct Group: Hashable, Sendable {
        /// The carrier, or `nil` for numbers that the registry itself holds.
        public var ocn: OCN?
        public var state: NumberState
    }

    private var counts: [Group: Int] = [:]

    public init() {}

    /// The groups, sorted by carrier and then by state.
    public var groups: [Group] {
        let places = Dictionary(uniqueKeysWithValues: zip(NumberState.allCases, 0...))
        let keys = counts.keys.map { (carrier: $0.ocn?.description ?? "", place: places[$0.state] ?? 0, group: $0) }
        return keys.sorted { ($0.carrier, $0.place) < ($1.carrier, $1.place) }.map(\.group)
    }

    public subscript(group: Group) -> Int { counts[group] ?? 0 }

    public mutating func add(_ group: Group) {
        counts[group, default: 0] += 1
    }

    mutating func add(_ other: NumberCounts) { counts.merge(other.counts, uniquingKeysWith: +) }

    /// Counts a number in its current state. An available number belongs to no carrier.
    mutating func add(_ record: NumberRecord, at now: Timestamp) {
        let state = record.effectiveState(at: now)
        if state != .available { add(Group(ocn: record.ocn, state: state)) }
    }
}
