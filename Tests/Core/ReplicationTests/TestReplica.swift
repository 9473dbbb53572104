import Paxos
import Replication
import Simulation

/// A replica with an in-memory store that writes immediately. The test plays the role of its peers.
struct TestReplica {
    /// The store that the replica reads, populated by its own writes.
    final class Rows: StoreReader {
        var rows: [RegisterKey: StoredRegister] = [:]
        /// The registers whose acceptance is not known to be chosen.
        var unsettled: Set<RegisterKey> = []
        var roundBound: UInt64 = 0
        var membership: Membership?
        var sealed: Membership?
        var past = StorePast()
        var marks: [StoreID: StoreMark] = [:]
        var scansSlowly = false
        private(set) var lookUps = 0

        func register(_ key: RegisterKey) -> StoredRegister? {
            lookUps += 1
            return rows[key]
        }

        func touched(in range: RegisterRange) -> RangeMap? { scansSlowly ? nil : RangeMap(of: rows.keys, in: range) }

        var recovered: RecoveredState {
            let open = rows.filter { unsettled.contains($0.key) }.map { key, row in
                RecoveredState.Unsettled(key: key, ballot: row.accepted.ballot, feedSequence: row.feedSequence)
            }
            return RecoveredState(
                roundBound: roundBound,
                feedSequence: rows.values.map(\.feedSequence).max() ?? 0,
                unsettled: open.sorted { $0.feedSequence < $1.feedSequence },
                marks: marks,
                past: past,
                membership: membership,
                sealed: sealed
            )
        }

        func take(_ write: StoreWrite) {
            switch write {
            case .roundBound(let bound): roundBound = bound
            case .accept(let key, let row, _, _):
                rows[key] = row
                unsettled.insert(key)
            case .chosen(let key, _): unsettled.remove(key)
            case .seal(let membership): sealed = membership
            case .activate(let entered): membership = entered
            case .past(let runs): past = runs
            case .mark(let store, let mark): marks[store] = mark
            case .history, .displaced, .leaveBranch, .cursor, .settledThrough, .witness, .quarantine: break
            }
        }
    }

    static let store = StoreID(7)
    static let key = RegisterKey("n12125550100")

    let rows: Rows
    private let replica: ReplicaBox
    private(set) var now = Moment(microseconds: 1_000_000)
    /// All effects produced so far.
    private(set) var sends: [Effects.Send] = []
    private(set) var writes: [StoreWrite] = []
    private(set) var endings: [Effects.Ending] = []
    private(set) var events: [ReplicaEvent] = []
    private(set) var rangeScans: [RegisterRange] = []
    /// Whether writes are held until `sync()` is called.
    var holdsWrites = false
    private var unsynced: [StoreWrite] = []
    private var commit: UInt64 = 0

    /// Creates node 1 in a cluster of `voters` nodes. It gets heartbeats from the peers in `hears`, or from all peers
    /// by default. `promises` and `recent` limit how many promises and recent ballots it remembers.
    init(
        voters: UInt16,
        hears: [NodeID]? = nil,
        rows: Rows = Rows(),
        promises: Int = ReplicaLimits().promises,
        recent: Int = ReplicaLimits().recent,
        takesUnusedRanges: Bool = false
    ) {
        self.rows = rows
        let ids = (1...voters).map(NodeID.init)
        var configuration = ReplicaConfiguration(
            node: NodeID(1),
            store: StoreID(1),
            membership: Membership(
                epoch: 1,
                members: ids.map { Membership.Member(node: $0, store: StoreID(UInt64($0.rawValue))) }
            ),
            seed: 1,
            hash: { number, base, content in
                ValueHash(high: number, low: content.reduce(base.low &* 31) { $0 &* 31 &+ UInt64($1) } | 1)
            }
        )
        configuration.limits.promises = promises
        configuration.limits.recent = recent
        configuration.limits.takesUnusedRanges = takesUnusedRanges
        replica = ReplicaBox(Replica(configuration: configuration, recovered: rows.recovered, reader: rows, now: now))
        for node in ids.dropFirst() {
            step(.linkUp(node))
            if hears?.contains(node) ?? true { heartbeat(from: node, settledThrough: 0) }
        }
    }

    var status: ReplicaStatus { replica.core.status }
    var run: UInt64 { replica.core.run }
    var durableWitness: StoreWitness { replica.core.durableWitness }

    mutating func step(_ input: ReplicaInput) {
        replica.core.step(input, now: now)
        collect()
    }

    mutating func receive(_ message: PeerMessage, from node: NodeID) {
        step(.received(message, from: node))
    }

    /// Advances time in ticks of one millisecond.
    mutating func wait(milliseconds: Int) {
        for _ in 0..<milliseconds {
            now = now.advanced(byMicroseconds: 1_000)
            step(.tick)
        }
    }

    mutating func heartbeat(
        from node: NodeID,
        settledThrough: UInt64,
        seen: [StoreID: StoreWitness] = [:],
        isQuarantined: Bool = false
    ) {
        heartbeat(
            from: node,
            settledThrough: settledThrough,
            seen: seen,
            isQuarantined: isQuarantined,
            answeredRun: replica.core.run
        )
    }

    mutating func heartbeat(
        from node: NodeID,
        settledThrough: UInt64,
        seen: [StoreID: StoreWitness] = [:],
        isQuarantined: Bool = false,
        answeredRun: UInt64?,
        canStore: Bool = true,
        isIndexing: Bool = false
    ) {
        var heartbeat = Heartbeat(
            store: StoreID(UInt64(node.rawValue)),
            round: 0,
            settledThrough: settledThrough,
            sentAt: now,
            echo: nil,
            run: UInt64(node.rawValue),
            answeredRun: answeredRun,
            witness: isQuarantined ? nil : StoreWitness(feedSequence: settledThrough, roundBound: 0),
            seen: seen,
            epoch: 1,
            canStore: canStore
        )
        heartbeat.isIndexing = isIndexing
        step(.received(.heartbeat(heartbeat), from: node))
    }

    func lastHeartbeat(to node: NodeID) -> Heartbeat? {
        for send in sends.reversed() where send.to == node && send.lane == .urgent {
            if case .heartbeat(let heartbeat) = send.message { return heartbeat }
        }
        return nil
    }

    mutating func sync() {
        for write in unsynced { rows.take(write) }
        unsynced = []
        replica.core.step(.durable(through: commit), now: now)
        collect()
    }

    mutating func forgetOutput() {
        sends = []
        writes = []
        endings = []
    }

    private mutating func collect() {
        let effects = replica.core.takeEffects()
        sends += effects.sends
        rangeScans += effects.rangeScans
        writes += effects.writes
        endings += effects.endings
        events += effects.events
        unsynced += effects.writes
        commit = effects.commit
        if !effects.writes.isEmpty, !holdsWrites { sync() }
    }
}

extension TestReplica {
    /// The rounds of the reads sent to a peer, in order.
    func roundsAsked(of node: NodeID) -> [UInt64] {
        sends.compactMap { send in
            guard send.to == node, case .read(_, let round, _) = send.message else { return nil }
            return round
        }
    }

    /// The ballots of the PREPARE messages sent to a peer, in order.
    func ballotsPrepared(at node: NodeID) -> [Ballot] {
        sends.compactMap { send in
            guard send.to == node, case .prepare(_, let ballot) = send.message else { return nil }
            return ballot
        }
    }

    /// The starting positions of the feed pulls sent to a peer, in order.
    func pulls(from node: NodeID) -> [UInt64] {
        sends.compactMap { send in
            guard send.to == node, case .feedPull(let range) = send.message else { return nil }
            return range.after
        }
    }

    /// The first version of a register, under a ballot of this node.
    static func accepted(by node: NodeID, round: UInt64, content: [UInt8] = [1]) -> Accepted {
        let hash = ValueHash(high: 1, low: UInt64(content.first ?? 0) | 1)
        let version = Version(number: 1, base: .none, content: content, hash: hash)
        return Accepted(ballot: Ballot(epoch: 1, round: round, node: node), version: version)
    }
}
