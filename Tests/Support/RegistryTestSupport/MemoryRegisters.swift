import Paxos
import Registry
import Replication
import Synchronization
import Wire

/// In-memory registers. The simulated nodes always agree with each other, and fail when a test tells them to.
package final class MemoryRegisters: Registers {
    package let node: NodeID

    let state: Shared
    let supervisor: (any RegisterSupervisor)?
    /// The status of a supervised node, which is slow to make and doesn't change.
    let firstStatus = Mutex<ReplicaStatus?>(nil)

    /// The state that the nodes share.
    final class Shared: Sendable {
        private let state = Mutex(State())

        func withLock<Result>(_ body: (inout sending State) -> sending Result) -> sending Result {
            state.withLock(body)
        }
    }

    struct State {
        var voters: [NodeID] = []
        /// If set, the status follows the stored memberships, and advances by one microsecond each time.
        var moment: UInt64?
        /// Everything that has been chosen.
        var store = MemoryStore()
        /// What the nodes that are behind know.
        var behind: [NodeID: MemoryStore] = [:]
        /// The nodes among them that lack only the notifications.
        var unnotified: Set<NodeID> = []
        /// The nodes among them that have voted for what they lack.
        var unsettled: Set<NodeID> = []
        /// The nodes among them that lack only what came after they had caught up with a majority.
        var overtaken: Set<NodeID> = []
        /// How far the feed is served, and what it contains of other stores' feeds.
        var settledThrough = UInt64.max
        var contained: [StoreID: UInt64] = [:]
        var observers: [(node: NodeID, kinds: Set<Character>, handler: @Sendable (RegisterKey, Accepted) -> Void)] = []
        /// Registers whose changes wait.
        var paused: Set<RegisterKey> = []
        var waiting: [(key: RegisterKey, continuation: CheckedContinuation<Void, Never>)] = []
        var arrivals: [(key: RegisterKey, continuation: CheckedContinuation<Void, Never>)] = []
        var syncMilliseconds: Int = 0
        var readInterruption: (@Sendable () async -> Void)?
        var interruption: (prefix: String, run: @Sendable () async -> Void)?
        var mishaps: [Mishap] = []
        var unreadable: [RegisterKey: Outcome.Refusal] = [:]
        var isUnannounced: @Sendable (Version) -> Bool = { _ in false }
        var isRetrying = false
        var isQuorumReachable = true
        /// Nodes with skewed clocks.
        var withWrongClock: Set<NodeID> = []
        var isDiskFull = false
        var answersHistory: @Sendable (RegisterKey) -> Bool = { _ in true }
        var isBehind = false
        var peerTrouble: PeerTrouble?
        var learners: Set<NodeID> = []
        var displaced: [NodeID: [DisplacedValue]] = [:]
        var seals: [NodeID: Redaction.Seal] = [:]
        var purges: Int = 0
        var counter: RoundTripCounter?
        var proposals = 0
        var lookUps = 0
        var indexRows: Int = 0
        var indexRebuildPercent: Int?
        var otherRows: Int = 0
        var reads = 0
        var lastFeedRead: UInt64?
        var scans: [String: Int] = [:]
    }

    /// Creates a standalone node.
    package init() {
        node = NodeID(1)
        state = Shared()
        supervisor = nil
        state.withLock { $0.voters = [NodeID(1)] }
    }

    /// Creates the first node of a cluster that starts from `store`, and in which `supervisor` controls every round.
    ///
    /// The cluster has three voters, which always hear each other.
    /// A node that is behind learns the result of its own rounds, as a real node does.
    package init(store: MemoryStore, supervisor: any RegisterSupervisor) {
        node = NodeID(1)
        state = Shared()
        self.supervisor = supervisor
        state.withLock { $0.store = store }
    }

    /// Another node of the same cluster.
    package init(beside other: MemoryRegisters, node: NodeID) {
        self.node = node
        state = other.state
        supervisor = other.supervisor
        state.withLock { $0.voters.append(node) }
    }

    /// A standalone node with the same store, as after a crash.
    package func restarted() -> MemoryRegisters {
        let (copy, store, settled) = (MemoryRegisters(), localStore, state.withLock { $0.settledThrough })
        copy.state.withLock { ($0.store, $0.settledThrough) = (store, settled) }
        return copy
    }

    /// A copy of everything that has been chosen.
    package var store: MemoryStore { state.withLock { $0.store } }

    /// What this node knows.
    var localStore: MemoryStore { state.withLock { $0.behind[node] ?? $0.store } }

    // MARK: - Fault injection

    /// Sets the outcomes of the next proposals, in order.
    package func prepare(_ mishaps: Mishap...) { prepare(mishaps) }

    package func prepare(_ mishaps: [Mishap]) {
        state.withLock { $0.mishaps += mishaps }
    }

    /// From now on, quorum reads of this register are refused.
    package func refuseReads(of key: RegisterKey, as reason: Outcome.Refusal = .noQuorum) {
        state.withLock { $0.unreadable[key] = reason }
    }

    /// From now on, these versions reach the store, but neither observers nor their proposer hear of them. On a real
    /// node, that state lasts for a moment.
    package func leaveUnannounced(where isUnannounced: @escaping @Sendable (Version) -> Bool) {
        state.withLock { $0.isUnannounced = isUnannounced }
    }

    /// From now on every change runs twice and reports its second outcome, as when a node under load retries a write.
    package func retryEveryWrite() {
        state.withLock { $0.isRetrying = true }
    }

    /// Serves the feed only through a position, as if the later entries were not yet known to be chosen.
    package func serveFeed(through position: UInt64, containing contained: [StoreID: UInt64]) {
        state.withLock { ($0.settledThrough, $0.contained) = (position, contained) }
    }

    /// Whether reads and writes get a quorum.
    package func setQuorumReachable(_ isReachable: Bool) {
        state.withLock { $0.isQuorumReachable = isReachable }
    }

    /// Whether the node's status shows peers whose changes it has yet to fetch.
    package func setBehind(_ isBehind: Bool) {
        state.withLock { $0.isBehind = isBehind }
    }

    /// Whether a majority's clocks agree with this node's.
    package func setTimeCertain(_ isCertain: Bool) {
        state.withLock { state in
            if isCertain { state.withWrongClock.remove(node) } else { state.withWrongClock.insert(node) }
        }
    }

    package var isTimeCertain: Bool { state.withLock { !$0.withWrongClock.contains(node) } }

    /// Whether the node says that its disk is full.
    package func setDiskFull(_ isFull: Bool) {
        state.withLock { $0.isDiskFull = isFull }
    }

    /// Runs `isAnswered` before each read of a history. If it returns `false`, the read finds nothing, as after a timeout.
    package func interceptHistory(_ isAnswered: @escaping @Sendable (RegisterKey) -> Bool) {
        state.withLock { $0.answersHistory = isAnswered }
    }

    /// Whether the node says that it has no vote.
    package func setLearner(_ isLearner: Bool) {
        state.withLock { state in
            if isLearner { state.learners.insert(node) } else { state.learners.remove(node) }
        }
    }

    /// From now on this node's records, index, history and feed stay as they are, or as they were in `earlier`.
    package func fallBehind(to earlier: MemoryStore? = nil) {
        state.withLock {
            $0.behind[node] = earlier ?? $0.store
            $0.unnotified.remove(node)
        }
    }

    /// From now on this node votes, but learns the outcomes only when it catches up with a majority.
    package func missAnnouncements() {
        fallBehind()
        state.withLock { _ = $0.unsettled.insert(node) }
    }

    /// This node lags, as if every change came just after it had caught up with a majority.
    package func fallBehindAfterCatchingUp() {
        fallBehind()
        state.withLock { _ = $0.overtaken.insert(node) }
    }

    /// Makes this node the only voter, so that it serves routes without having heard from a peer.
    package func standAlone() { state.withLock { $0.voters = [node] } }

    /// Catches this node up on everything that it missed.
    package func catchUp() {
        let news = state.withLock { state -> [@Sendable () -> Void] in
            let known = state.behind.removeValue(forKey: node)?.registers ?? [:]
            return state.store.registers.sorted { $0.key < $1.key }.flatMap { key, versions in
                guard let last = versions.last, known[key]?.last != last else { return [@Sendable () -> Void]() }
                return Self.news(key, Self.accepted(last), of: state) { $0 == node }
            }
        }
        for tell in news { tell() }
    }

    /// Notifies this node of everything that it missed, a moment before its store shows it.
    package func catchUpLate() {
        let news = state.withLock { state -> [@Sendable () -> Void] in
            state.store.registers.sorted { $0.key < $1.key }.flatMap { key, versions in
                versions.last.map { Self.news(key, Self.accepted($0), of: state) { $0 == node } } ?? []
            }
        }
        for tell in news { tell() }
        state.withLock { _ = $0.behind.removeValue(forKey: node) }
    }

    /// Gives this node's store everything that it missed, a moment before the node is notified of it.
    package func catchUpSilently() {
        state.withLock {
            $0.behind[node] = $0.store
            $0.unnotified.insert(node)
        }
    }

    /// Writes content directly to a register, bypassing the commands.
    package func overwrite(_ key: RegisterKey, _ version: Version) {
        state.withLock { state in
            var versions = (state.store.registers[key] ?? []).filter { $0.number < version.number }
            versions.append(version)
            state.store.registers[key] = versions
            state.store.keys.insert(Array(key.text.utf8))
        }
    }

    /// Forgets a version, as if no reachable node had it.
    package func forget(_ key: RegisterKey, version: UInt64) {
        state.withLock { $0.store.registers[key]?.removeAll { $0.number == version } }
    }

    /// Forks a register: it continues with `history`, and this node keeps the version that it had as displaced.
    package func fork(_ key: RegisterKey, to history: [Version]) {
        let news = state.withLock { state -> [@Sendable () -> Void] in
            guard let old = state.store.registers[key]?.last, let last = history.last else { return [] }
            state.displaced[node, default: []].append(DisplacedValue(key: key, version: old))
            state.store.put(key, history)
            return Self.news(key, Self.accepted(last), of: state) { _ in true }
        }
        for tell in news { tell() }
    }

    /// Gives this node a displaced version, as if it had been offline during a fork.
    package func keep(_ value: DisplacedValue) { state.withLock { $0.displaced[node, default: []].append(value) } }

    /// How many changes were proposed.
    package var proposalCount: Int { state.withLock { $0.proposals } }

    /// How many registers were read from a quorum.
    package var readCount: Int { state.withLock { $0.reads } }

    /// How many registers were looked up locally.
    package var lookUpCount: Int { state.withLock { $0.lookUps } }

    /// How many times the registers with this key prefix were scanned.
    package func scanCount(prefix: String) -> Int { state.withLock { $0.scans[prefix, default: 0] } }

    /// The position after which the feed was last read.
    package var lastFeedRead: UInt64? { state.withLock { $0.lastFeedRead } }

    // MARK: - Registers

    package func displaced(limit: Int) async -> [DisplacedValue] {
        state.withLock { Array($0.displaced[node, default: []].prefix(limit)) }
    }

    package func forget(_ displaced: DisplacedValue) async {
        state.withLock { $0.displaced[node]?.removeAll { $0 == displaced } }
    }

    package func propose(_ key: RegisterKey, _ change: Change, timeout: Duration) async -> Outcome {
        await propose([(key, change)], timeout: timeout)[0]
    }

    private func decide(_ key: RegisterKey, _ change: Change) async -> Outcome {
        await waitWhilePaused(key)
        await interrupt(key, change)
        guard await supervisor?.admits(node, to: key) ?? true else { return .refused(.noQuorum) }
        defer { learn(key) }
        if state.withLock({ $0.isRetrying }) { _ = attempt(key, change) }
        return attempt(key, change)
    }

    private func attempt(_ key: RegisterKey, _ change: Change) -> Outcome {
        let (outcome, news) = state.withLock { state in
            let position = state.store.lastPosition
            let result = Self.propose(key, change, &state)
            if state.store.lastPosition > position {
                supervisor?.node(node, wrote: key, history: state.store.registers[key] ?? [])
            }
            return result
        }
        for tell in news { tell() }
        return outcome
    }

    private func learn(_ key: RegisterKey) {
        if supervisor != nil { catchUp(on: key) }
    }

    /// Catches this node up on one register.
    package func catchUp(on key: RegisterKey) {
        let news = state.withLock { state -> [@Sendable () -> Void] in
            guard let known = state.behind[node], let history = state.store.registers[key], let last = history.last,
                known.registers[key]?.last != last
            else { return [] }
            state.behind[node]?.put(key, history)
            return Self.news(key, Self.accepted(last), of: state) { $0 == node }
        }
        for tell in news { tell() }
    }

    package func propose(_ changes: [(key: RegisterKey, change: Change)], timeout: Duration) async -> [Outcome] {
        await travel(with: changes)
        var outcomes: [Outcome] = []
        for entry in changes { outcomes.append(await decide(entry.key, entry.change)) }
        return outcomes
    }

    private static func propose(
        _ key: RegisterKey,
        _ change: Change,
        _ state: inout State
    ) -> (Outcome, [@Sendable () -> Void]) {
        state.proposals += 1
        guard state.isQuorumReachable else { return (.refused(.noQuorum), []) }
        var mishap = state.mishaps.isEmpty ? nil : state.mishaps.removeFirst()
        switch mishap {
        case .unharmed: mishap = nil
        case .refused(let reason): return (.refused(reason), [])
        case .unknown(isWritten: false): return (.unknown, [])
        case .unknown(isWritten: true), nil: break
        }
        let base = state.store.registers[key]?.last
        guard let content = change.next(base) else {
            return (mishap == nil ? .unchanged(base.map(accepted)) : .unknown, [])
        }
        let number = (base?.number ?? 0) + 1
        let baseHash = base?.hash ?? .none
        let hash = VersionHash.hash(number: number, base: baseHash, content: content)
        let version = Version(number: number, base: baseHash, content: content, hash: hash)
        // A real node rewrites its history a moment later, and hides the difference until then.
        let history = Redaction(key, current: version).applied(to: state.store.registers[key] ?? [])
        state.store.put(key, history + [version])
        if state.isUnannounced(version) { return (.unknown, []) }
        let entry = accepted(version)
        let behind = state.behind
        let news = Self.news(key, entry, of: state) { behind[$0] == nil }
        return (mishap == nil ? .chosen(entry) : .unknown, news)
    }

    private static func news(
        _ key: RegisterKey,
        _ entry: Accepted,
        of state: State,
        where learns: (NodeID) -> Bool
    ) -> [@Sendable () -> Void] {
        state.observers.compactMap { observer in
            guard let kind = key.text.first, observer.kinds.contains(kind), learns(observer.node) else { return nil }
            return { observer.handler(key, entry) }
        }
    }

    private static func accepted(_ version: Version) -> Accepted {
        Accepted(ballot: Ballot(epoch: 1, round: version.number, node: NodeID(1)), version: version)
    }

    package func read(_ key: RegisterKey, timeout: Duration) async -> Outcome {
        await counter?.wait(trips: 1)
        return await agreed(key)
    }

    /// Reads in order, so that a supervisor's seed decides every race.
    package func read(_ keys: [RegisterKey], timeout: Duration) async -> [Outcome] {
        if !keys.isEmpty { await counter?.wait(trips: 1) }
        var outcomes: [Outcome] = []
        for key in keys {
            if RegisterKeys.kind(of: key) == .number { await waitWhilePaused(key) }
            outcomes.append(await agreed(key))
        }
        return outcomes
    }

    private func agreed(_ key: RegisterKey) async -> Outcome {
        guard await supervisor?.admits(node, to: key) ?? true else { return .refused(.noQuorum) }
        await state.withLock { $0.readInterruption.take() }?()
        defer { learn(key) }
        return state.withLock { state in
            state.reads += 1
            guard state.isQuorumReachable else { return .refused(.noQuorum) }
            if let reason = state.unreadable[key] { return .refused(reason) }
            return .unchanged(state.store.registers[key]?.last.map(Self.accepted))
        }
    }

    /// Nothing is ever in flight here.
    package func fence(through round: UInt64, timeout: Duration) async -> Bool {
        state.withLock { $0.isQuorumReachable }
    }

    /// A node that is behind stays so, unless it has only missed announcements.
    package func catchUpWithMajority(timeout: Duration) async -> Bool {
        // A heartbeat, the logs, and the registers that they list.
        await counter?.wait(trips: 3)
        if state.withLock({ $0.unsettled.remove(node) }) != nil { catchUp() }
        return state.withLock {
            $0.isQuorumReachable && !$0.isBehind
                && ($0.behind[node] == nil || $0.unnotified.union($0.overtaken).contains(node))
        }
    }

    package func local(_ key: RegisterKey) -> Accepted? {
        state.withLock { state in
            state.lookUps += 1
            return (state.behind[node] ?? state.store).registers[key]?.last.map(Self.accepted)
        }
    }

    package func scan(prefix: String, after: RegisterKey?, limit: Int) async -> [ScannedRegister] {
        scanned(prefix: prefix, after: after, limit: limit)
    }

    func scanned(prefix: String, after: RegisterKey?, limit: Int) -> [ScannedRegister] {
        state.withLock { $0.scans[prefix, default: 0] += 1 }
        let store = localStore
        let rows = store.keys.rows(prefix: Array(prefix.utf8), after: after.map { Array($0.text.utf8) }, limit: limit)
        noteRows(rows.count)
        return rows.compactMap { row in
            let key = RegisterKey(String(decoding: row, as: UTF8.self))
            return store.registers[key]?.last.map { ScannedRegister(key: key, accepted: Self.accepted($0)) }
        }
    }

    package func forgetIndex(_ rows: [[UInt8]]) async {
        state.withLock { state in
            for row in rows {
                state.store.updateIndexes { $0.rows.remove(row) }
                state.behind[node]?.updateIndexes { $0.rows.remove(row) }
            }
        }
    }

    package func changes(after position: UInt64, limit: Int) async -> FeedPage {
        state.withLock { state in
            state.lastFeedRead = position
            let store = state.behind[node] ?? state.store
            let end = min(store.lastPosition, state.settledThrough)
            let later = store.positions.filter { $0.value > position && $0.value <= end }.sorted { $0.value < $1.value }
            let entries = later.prefix(limit).compactMap { key, position in
                store.registers[key]?.last.map { version in
                    let register = ScannedRegister(key: key, accepted: Self.accepted(version))
                    return FeedPage.Entry(position: position, register: register)
                }
            }
            state.otherRows += entries.count
            return FeedPage(
                entries: entries,
                next: later.count > limit ? entries.last?.position ?? position : max(position, end),
                head: store.lastPosition,
                hasMore: later.count > limit,
                contained: state.contained
            )
        }
    }

    package func observe(kinds: Set<Character>, _ handler: @escaping @Sendable (RegisterKey, Accepted) -> Void) {
        state.withLock { $0.observers.append((node, kinds, handler)) }
    }
}
