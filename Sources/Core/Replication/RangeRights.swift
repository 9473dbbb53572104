import Paxos

/// The proposer's state for range promises: the ranges in which a quorum has promised this node a ballot, and the
/// registers that each promise does not cover.
///
///     none -> asking -> held -> none (on the first NACK)
///
/// This state is kept only in memory. After a restart, the node requests each range again under a new ballot.
struct RangeRights {
    /// How a request for a register in a range should proceed.
    enum Way: Equatable {
        /// Run both Paxos phases for this register alone.
        case alone
        /// Request a promise for the range first.
        case ask
        /// Wait for the outstanding range request to complete.
        case wait
        /// Skip phase 1 and propose the register's first version under this ballot. The ballot may be used at most once
        /// per register.
        case use(Ballot)
    }

    private enum Right: Equatable {
        case none(until: Moment?)
        case asking(Ballot)
        case held(Ballot)
    }

    /// The collections are stored next to `right`, not as its associated values, so that they can be mutated in place
    /// without a copy per request.
    private struct Entry {
        var right = Right.none(until: nil)
        /// The number of requests to create a register in this range since this node last lost the range promise.
        /// Asking for a range promise is worthwhile only after several such requests.
        var wishes = 0
        /// The voters that have promised the range.
        var promises = NodeSet()
        /// The registers that are excluded from the range promise, and the registers for which the promise has already
        /// been used.
        var touched = RangeMap()
        /// The registers whose requests are waiting for the promise.
        var waiting: [RegisterKey] = []
    }

    private let quorum: Quorum
    private let threshold: Int
    private let limit: Int
    /// The state of each range, keyed by the range's prefix.
    private var entries: RegisterTable<Entry>
    /// The ranges in order of first use, for eviction.
    private var order = FIFO<RegisterRange>()

    init(_ configuration: ReplicaConfiguration) {
        quorum = configuration.quorum
        threshold = configuration.limits.rangeThreshold
        limit = configuration.limits.ranges
        entries = RegisterTable(seed: configuration.seed)
    }

    /// Decides how a register's first attempt proceeds. Returns `.use` at most once per register and ballot (R4).
    ///
    /// Another node may have taken over the range since the promise was made, so only a change that writes a first
    /// version (`isFirst`) may rely on the promise. The ACCEPT for such a change is rejected if the promise is stale.
    /// A range that `isUnused` is asked for at once.
    mutating func way(
        of key: RegisterKey,
        at place: RegisterPlace,
        now: Moment,
        isUnused: () -> Bool,
        isFirst: () -> Bool
    ) -> Way {
        let prefix = place.range.prefix
        let right = entries.with(prefix) { $0.right }
        if case .asking? = right {} else if !isFirst() { return .alone }
        if right == nil { add(place.range) }
        switch right ?? .none(until: nil) {
        case .held(let ballot):
            let isNew = entries.with(prefix) { $0.touched.insert(place.index) } ?? false
            return isNew ? .use(ballot) : .alone
        case .asking:
            entries.with(prefix) { $0.waiting.append(key) }
            return .wait
        case .none(let until):
            entries[prefix]?.wishes += 1
            let isWorthIt = entries[prefix].map { $0.wishes >= threshold } ?? false || right == nil && isUnused()
            return isWorthIt && until.map({ $0 <= now }) ?? true ? .ask : .alone
        }
    }

    /// Records that this node has requested a range promise under `ballot`, and that `key` is the first register
    /// waiting for the promise.
    mutating func asked(_ range: RegisterRange, _ ballot: Ballot, first key: RegisterKey) {
        guard let wishes = entries[range.prefix]?.wishes else { return }
        entries[range.prefix] = Entry(right: .asking(ballot), wishes: wishes, waiting: [key])
    }

    func isAsking(_ range: RegisterRange, _ ballot: Ballot) -> Bool { entries[range.prefix]?.right == .asking(ballot) }

    /// Records a voter's promise for the range.
    ///
    /// - Returns: The waiting registers if this promise completes a quorum, and an empty array otherwise.
    mutating func promised(
        _ range: RegisterRange,
        _ ballot: Ballot,
        touched: RangeMap,
        by node: NodeID
    ) -> [RegisterKey] {
        guard isAsking(range, ballot), quorum.isVoter(node), var entry = entries[range.prefix] else { return [] }
        entry.promises.insert(node)
        entry.touched.formUnion(touched)
        defer { entries[range.prefix] = entry }
        guard quorum.isReached(by: entry.promises) else { return [] }
        entry.right = .held(ballot)
        defer { entry.waiting = [] }
        return entry.waiting
    }

    /// Gives up `ballot` for the range after a NACK or a timeout.
    ///
    /// - Returns: The waiting registers, which must now run both Paxos phases individually.
    mutating func lost(_ range: RegisterRange, _ ballot: Ballot, until: Moment) -> [RegisterKey] {
        guard let entry = entries[range.prefix], [.asking(ballot), .held(ballot)].contains(entry.right) else {
            return []
        }
        entries[range.prefix] = Entry(right: .none(until: until))
        return entry.waiting
    }

    private mutating func add(_ range: RegisterRange) {
        entries[range.prefix] = Entry()
        order.append(range)
        // Evicting a range is always safe. However, a range that has waiting requests is moved to the back of the
        // eviction queue instead.
        while order.count > limit, let oldest = order.popFirst() {
            if case .asking? = entries[oldest.prefix]?.right {
                order.append(oldest)
            } else {
                entries[oldest.prefix] = nil
            }
            if order.count == limit + 1 { break }
        }
    }
}
