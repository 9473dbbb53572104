import Paxos
import Replication
import Wire

/// The registry's interface to the node: registers that are changed by consensus, and local views of them.
///
/// The node implements this protocol. Tests use an in-memory implementation.
public protocol Registers: Sendable {
    /// This node's ID, which appears in the provenance of every change.
    var node: NodeID { get }

    /// Proposes a change by consensus. The call always returns by the deadline, with whatever is known about the
    /// outcome.
    func propose(_ key: RegisterKey, _ change: Change, timeout: Duration) async -> Outcome

    /// Proposes many changes concurrently and returns their outcomes in the same order. Changes to different registers
    /// do not wait for each other.
    func propose(_ changes: [(key: RegisterKey, change: Change)], timeout: Duration) async -> [Outcome]

    /// Performs a linearizable read. The outcome is `.unchanged`, `.refused` or `.unknown`.
    func read(_ key: RegisterKey, timeout: Duration) async -> Outcome

    /// Reads any number of registers concurrently, and returns the outcomes in the same order.
    func read(_ keys: [RegisterKey], timeout: Duration) async -> [Outcome]

    /// Stops this node from voting for proposals whose ballot round is at most `round`.
    ///
    /// Returns `true` once everything this node accepted earlier is settled and its earlier writes are durable, or
    /// `false` on timeout. With round 0, it waits only for the writes, so a vote can still be undecided.
    func fence(through round: UInt64, timeout: Duration) async -> Bool

    /// Waits until local reads and scans find what was chosen before this call, even if no peer has announced it yet.
    /// That takes a heartbeat and a few round trips. Returns `false` on timeout.
    func catchUpWithMajority(timeout: Duration) async -> Bool

    /// Returns the latest version that this node knows to be chosen, which may be stale. This point lookup takes
    /// microseconds.
    func local(_ key: RegisterKey) -> Accepted?

    /// Reads this node's records and index on a thread that does not serve requests. Keep it short, and make longer work
    /// a `Scan`.
    func reading<Result: Sendable>(_ search: @escaping @Sendable (any LocalView) -> Result) async -> Result

    /// How far this node has come in rebuilding its index, or `nil` if that is whole. Reading it meanwhile blocks.
    var indexRebuildPercent: Int? { get }

    /// Removes and adds this node's notes in one write. See `NotePrefix`.
    func replaceNotes(_ old: [[UInt8]], with new: [[UInt8]]) async

    /// Deletes obsolete index rows on this node. `rows` must not include any row by which a record's current
    /// version is still looked up.
    func forgetIndex(_ rows: [[UInt8]]) async

    /// Returns the requested versions in ascending order, fetching any missing versions from peers. The result omits
    /// versions that no reachable node has, and versions newer than the latest one that this node knows to be chosen.
    /// The current version's erasure rules are applied to the results.
    ///
    /// Limit `numbers` to a few thousand, because all results are held in memory.
    func fetchHistory(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> FetchedHistory

    /// Tells the node how to seal the earlier versions that it stores, sends and returns. See `Redaction`.
    func sealHistory(with seal: @escaping Redaction.Seal)

    /// Applies each register's `Redaction` to this node's own history. Returns whether any version changed.
    func redactHistory(of keys: [RegisterKey]) async -> Bool

    /// Rewrites this node's files, so that none has a row that was replaced. Returns `false` if it must be tried again.
    func purgeFiles() async -> Bool

    /// Returns a page of this node's replication log, which lists each register once, at the position of its latest
    /// acceptance. The page contains only chosen versions. The page ends before any version that is not yet known to be
    /// chosen, so that no change is skipped.
    func changes(after position: UInt64, limit: Int) async -> FeedPage

    /// Returns versions of forked registers that only this node's store has kept so far.
    func displaced(limit: Int) async -> [DisplacedValue]

    /// Deletes a displaced version from this node's store, with the rest of its branch. That has to wait while the
    /// register is being changed, and the version is then listed again.
    func forget(_ displaced: DisplacedValue) async

    /// This node's current view of the cluster.
    var status: ReplicaStatus { get }

    /// Whether a majority of the nodes' clocks agree with this node's clock. If the clocks do not agree, this node
    /// leaves expirations to other nodes.
    var isTimeCertain: Bool { get }

    /// Whether this node has what the cluster has decided, apart from the last few seconds, and can store what follows.
    var isCurrent: Bool { get }

    /// Whether `local` may lack a version that `propose` has just reported as chosen. That takes a race, in which the
    /// peers choose the version without this node's vote.
    var mayLackOwnChoice: Bool { get }

    /// Calls `handler` on an arbitrary thread, shortly after this node learns that a version was chosen. `kinds`
    /// selects the registers to observe by the first letter of their keys.
    func observe(kinds: Set<Character>, _ handler: @escaping @Sendable (RegisterKey, Accepted) -> Void)
}

extension Registers {
    public var mayLackOwnChoice: Bool { true }

    public var isCurrent: Bool { status.isCurrent }

    public func read(_ keys: [RegisterKey], timeout: Duration) async -> [Outcome] {
        await keys.concurrentMap { await read($0, timeout: timeout) }
    }
}

/// A chosen register returned by a scan.
public struct ScannedRegister: Sendable {
    public let key: RegisterKey
    public let accepted: Accepted

    public init(key: RegisterKey, accepted: Accepted) {
        self.key = key
        self.accepted = accepted
    }
}

/// A page of a node's replication log.
public struct FeedPage: Sendable {
    public var entries: [Entry]
    /// The replication log has been read completely up to this position. The next page begins after this position.
    public var next: UInt64
    /// The last position in the replication log.
    public var head: UInt64
    /// Whether the page ends because it is full. A full page can have fewer entries than were asked for.
    public var hasMore: Bool
    /// For each other store, the position up to which that store's changes are included in this node's replication log,
    /// as of `next`.
    public var contained: [StoreID: UInt64]

    public struct Entry: Sendable {
        public var position: UInt64
        public var register: ScannedRegister

        public init(position: UInt64, register: ScannedRegister) {
            self.position = position
            self.register = register
        }
    }

    public init(entries: [Entry], next: UInt64, head: UInt64, hasMore: Bool, contained: [StoreID: UInt64]) {
        self.entries = entries
        self.next = next
        self.head = head
        self.hasMore = hasMore
        self.contained = contained
    }
}
