import Paxos

/// A message between nodes. Any message may be lost, duplicated, delayed or reordered.
///
/// An enum is as large as its largest case, so cases that are larger than an ACCEPT are `indirect`.
public enum PeerMessage: Hashable, Sendable {
    // Phases 1 and 2
    case prepare(RegisterKey, Ballot)
    indirect case promise(RegisterKey, Ballot, Accepted?)
    case accept(RegisterKey, Accepted)
    case accepted(RegisterKey, Ballot)
    /// A NACK: the ballot is rejected because the acceptor has promised or accepted `seen`.
    case refused(RegisterKey, Ballot, seen: Ballot)

    // Phase 1 for all registers in a range
    case prepareRange(RegisterRange, Ballot)
    /// A promise for every register in the range except those in `touched`.
    case promiseRange(RegisterRange, Ballot, touched: RangeMap)
    /// A NACK: the ballot is rejected because the acceptor has promised `seen`, which is higher.
    case refusedRange(RegisterRange, Ballot, seen: Ballot)

    // Quorum reads. The `UInt64` is a round number that the reader uses to match replies to requests.
    case read(RegisterKey, UInt64, epoch: UInt32)
    indirect case readReply(RegisterKey, UInt64, epoch: UInt32, Accepted?)

    // Gossip
    /// Announces that the version accepted under this ballot is chosen.
    case chosen(RegisterKey, Ballot)
    /// Requests a register's chosen version from the node that announced it.
    case fetch(RegisterKey)
    /// The sender has joined the register's fair queue, and the ballot gives its position. The sender has left the
    /// queue if the ballot is `nil`.
    case waiting(RegisterKey, Ballot?)
    /// The register's chosen version, in reply to `fetch`.
    case value(RegisterKey, Accepted)

    // Recovery: reading the receiver's replication log
    case feedPull(FeedRange)
    /// A page of the sender's replication log, in reply to `feedPull`.
    ///
    /// - Parameters:
    ///   - store: The store that the positions belong to.
    ///   - after: The exclusive lower bound that was requested.
    ///   - next: The last log position that this page covers, which becomes the reader's next cursor.
    ///   - head: The position up to which the sender's log was known to be chosen when the sender replied.
    case feed(store: StoreID, after: UInt64, entries: [FeedEntry], next: UInt64, head: UInt64)

    // Membership
    /// Announces that this membership is chosen.
    indirect case membership(Membership)
    /// Requests all acceptances, chosen or not, after the given replication log position, so that the sender can
    /// activate `epoch`.
    case mergePull(epoch: UInt32, after: UInt64)
    indirect case mergePage(MergePage)

    // Anti-entropy
    indirect case summaryPull(SummaryPull)
    indirect case summaryPage(SummaryPage)

    // History: versions that the requesting node missed
    case historyPull(RegisterKey, from: UInt64, through: UInt64)
    case history(RegisterKey, [Version])

    indirect case heartbeat(Heartbeat)
}

/// Reports that a node is alive and how far it has progressed.
///
/// Heartbeats are used for routing, recovery and the status page. Heartbeats also carry progress counters
/// (`StoreWitness`) that prevent a store that has lost data from voting.
public struct Heartbeat: Hashable, Sendable {
    public let store: StoreID
    /// The highest round that the sender has used or observed. Sharing this value keeps the nodes' round counters close
    /// together.
    public let round: UInt64
    /// The position up to which the sender's replication log is known to be chosen.
    public let settledThrough: UInt64
    /// The sender's monotonic clock at the time of sending, used to measure the round-trip time.
    public let sentAt: Moment
    /// The send time of the latest heartbeat from the receiver, plus the time for which the sender has held that
    /// heartbeat. The receiver subtracts this value from its own clock to get the round-trip time. The value is `nil`
    /// if no heartbeat has arrived from the receiver. In the bulk lane, see `BulkProbe` instead.
    public internal(set) var echo: Moment?
    /// A random ID that the sender picks each time it starts.
    public let run: UInt64
    /// The run ID in the latest heartbeat from the receiver, or `nil` if no heartbeat has arrived.
    public let answeredRun: UInt64?
    /// How far the sender's store has durably progressed, or `nil` if the sender is quarantined.
    public var witness: StoreWitness?
    /// The run in which the sender's store reached `witness`, if the sender knows it.
    public var witnessRun: UInt64?
    /// The furthest progress that the sender has seen for the stores of the other nodes, including the receiver's.
    public var seen: [StoreID: StoreWitness]
    /// The latest state that the receiver's store has reported to the sender, if it has reported any.
    public var mark: StoreMark?
    /// The latest epoch whose membership the sender knows to be chosen.
    public let epoch: UInt32
    /// The sender's wall clock at the time of sending, in microseconds since 1970, once the sender has read it.
    public var clock: UInt64?
    /// Whether the sender can write changes to its disk.
    public let canStore: Bool
    /// Whether the sender is rebuilding its index, and so does no background work.
    public var isIndexing: Bool = false

    public init(
        store: StoreID,
        round: UInt64,
        settledThrough: UInt64,
        sentAt: Moment,
        echo: Moment?,
        run: UInt64,
        answeredRun: UInt64?,
        witness: StoreWitness?,
        seen: [StoreID: StoreWitness],
        epoch: UInt32,
        clock: UInt64? = nil,
        canStore: Bool = true
    ) {
        self.store = store
        self.round = round
        self.settledThrough = settledThrough
        self.sentAt = sentAt
        self.echo = echo
        self.run = run
        self.answeredRun = answeredRun
        self.witness = witness
        self.seen = seen
        self.epoch = epoch
        self.clock = clock
        self.canStore = canStore
    }
}
