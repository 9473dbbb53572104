import Paxos

/// The proposer's side of prefix promises: for which ranges a quorum has promised this node a ballot, and which of their
/// registers it may not use it for.
///
///     nothing -> asking -> held -> nothing, at the first refusal
///
/// Lives in memory only: whoever restarts asks again, under a new ballot.
struct RangeRights {
    /// What a request for a register of a range has to do.
    enum Way: Equatable {
        /// Its own two phases.
        case alone
        /// Ask for the range first.
        case ask
        /// The range has been asked for; wait for the answer.
        case wait
        /// Phase 1 is done: propose under this ballot, once, on the untouched register.
        case use(Ballot)
    }

    private enum Right: Equatable {
        case none(until: Moment?)
        case asking(Ballot)
        case held(Ballot)
    }

    /// Maps and lists lie beside the state, not in it: so they grow where they are, without a copy for each request.
    private struct Entry {
        var right = Right.none(until: nil)
        /// First requests since the right was lost; asking for a range pays only for several.
        var wishes = 0
        /// Who promised.
        var promises = NodeSet()
        /// Which registers the right does not cover, or was used for.
        var touched = RangeMap()
        /// Who waits for the answer.
        var waiting: [RegisterKey] = []
    }

    private let quorum: Quorum
    private let threshold: Int
    private let limit: Int
    /// By the ranges' prefixes.
    private var entries: RegisterTable<Entry>
    /// In the order of their first wish.
    private var order = FIFO<RegisterRange>()

    init(_ configuration: ReplicaConfiguration) {
        quorum = configuration.quorum
        threshold = configuration.limits.rangeThreshold
        limit = configuration.limits.ranges
        entries = RegisterTable(seed: configuration.seed)
    }

    /// Which way a register's first attempt goes. `use` is said once for each register and ballot (R4).
    ///
    /// Only a change that makes a first version, `isFirst`, may rest on a right that may have passed to somebody else.
    mutating func way(of key: RegisterKey, at place: RegisterPlace, now: Moment, isFirst: () -> Bool) -> Way {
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
            let isWorthIt = entries[prefix].map { $0.wishes >= threshold } ?? false
            return isWorthIt && until.map({ $0 <= now }) ?? true ? .ask : .alone
        }
    }

    /// The range is being asked for under this ballot; the first to wait is `key`.
    mutating func asked(_ range: RegisterRange, _ ballot: Ballot, first key: RegisterKey) {
        guard let wishes = entries[range.prefix]?.wishes else { return }
        entries[range.prefix] = Entry(right: .asking(ballot), wishes: wishes, waiting: [key])
    }

    func isAsking(_ range: RegisterRange, _ ballot: Ballot) -> Bool { entries[range.prefix]?.right == .asking(ballot) }

    /// A voter promised the range.
    ///
    /// - Returns: Who waited for it, once a quorum has.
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

    /// This ballot is of no more use for the range: refused, or never answered.
    ///
    /// - Returns: Who waited for it; they go their own way.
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
        // To forget a right is always safe. One that somebody waits for stays, at the end of the queue.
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
