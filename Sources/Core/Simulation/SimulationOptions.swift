import Paxos
import Replication

/// The parameters of a run, derived from its seed. Each seed enables a different set of faults ("swarm testing"), so
/// that rare combinations occur and no fault always masks another.
public struct SimulationOptions: Hashable, Sendable {
    public private(set) var seed: UInt64
    /// How long faults and load last, in microseconds of simulated time. After this period, faults stop and the cluster
    /// must recover (the healing phase).
    public var duration: UInt64 = 60_000_000

    // The cluster
    public var nodes = 3
    public var keys = 4
    /// Whether the registers are one area code's thousands-blocks and CO codes, which share a range.
    public var keysAreBlocks = false
    public var timing = ReplicaTiming()
    public var limits = ReplicaLimits()
    /// The interval between a node's ticks, in microseconds.
    public var tick: UInt64 = 10_000
    public var feedPage = 64

    // The load
    public var clients = 6
    /// How many clients act for the same number holder (carrier).
    public var clientsPerHolder = 2
    /// A client's mean pause between requests, in microseconds.
    public var thinkTime: UInt64 = 200_000
    /// How long a node may work on a request, in microseconds.
    public var requestTimeout: UInt64 = 3_000_000
    /// The fraction of requests that are always reads, whatever the state of the chosen number.
    public var readShare = 0.0
    /// The probability that all idle clients claim the same number at the same instant.
    public var rushProbability = 0.05

    /// Whether clients also set PINs, lock numbers and port numbers by PIN.
    public var hasPorts = false

    /// The maximum number of attempts per request while faults are active.
    public var attempts = 6
    /// Whether clients act only when a scenario tells them to.
    var isScripted = false

    // The network
    /// The mean one-way delay, in microseconds.
    public var delay: UInt64 = 500
    /// Fixed one-way delays in microseconds, indexed by sender and receiver. If this array is not empty, its delays
    /// replace `delay`.
    public var linkDelays: [[UInt64]] = []
    /// Each node's incoming bandwidth in bytes per second, which its peers share. An empty array means no limit.
    var bandwidths: [UInt64] = []
    public var loss = 0.0
    public var duplicate = 0.0
    public var lateReplay = 0.0
    public var reorder = 0.0
    /// Whether messages blocked by a partition are delivered when the partition ends, as they are on a TCP connection
    /// that survives the partition.
    public var connectionsSurviveCuts = false
    /// Whether nodes are notified of broken connections.
    public var noticesBrokenLinks = true
    /// The maximum time until a node notices that a connection is down or available, in microseconds.
    public var noticeTime: UInt64 = 100_000
    public var replyLoss = 0.0

    /// Whether messages can be lost, duplicated, replayed or reordered, apart from partitions and clogged links.
    var disturbsMessages: Bool { loss + duplicate + lateReplay + reorder > 0 }

    // The disk
    /// The mean time of a sync, in microseconds.
    public var syncTime: UInt64 = 1_000
    /// The mean time that listing a range's registers takes, in microseconds. With 0, the replica lists them itself.
    var scanTime: UInt64 = 0
    var scansSlowly: Bool { scanTime > 0 && plantedBug == nil && !checksProgress }

    // The main fault schedule
    /// The mean time between faults, in microseconds. A value of 0 disables the main fault schedule.
    public var faultInterval: UInt64 = 2_000_000
    /// The mean duration of a fault, in microseconds.
    public var faultTime: UInt64 = 500_000
    public var plannedFaults: [FaultKind] = []
    /// The maximum difference between the nodes' monotonic clocks, in microseconds.
    public var clockSkew: UInt64 = 0
    /// Whether as many nodes as the cluster can tolerate losing stay down after the faults end, so that only a bare
    /// quorum is left to recover.
    public var healsOnlyQuorum = false

    /// Whether the only fault is that a minority of the nodes fails, so that every request has a time limit (I21).
    var checksProgress = false
    /// Whether the only fault is a rollback that goes unnoticed for a while, so that registers fork (`ForkScript`).
    var forks = false

    // The second fault schedule ("mishaps")
    /// The mean time between faults in the second fault schedule, in microseconds. A value of 0 disables the second
    /// fault schedule.
    public var mishapInterval: UInt64 = 0
    /// The mean duration of a fault in the second fault schedule, in microseconds.
    public var mishapTime: UInt64 = 1_000_000
    public var mishapKinds: [FaultKind] = []
    /// Whether nodes delay and batch messages that are not urgent (`PeerBatches`).
    public var letsMessagesWait = false
    /// Whether each lane has its own connection. Otherwise, they share one, as they do with a node of release 0.6.0.
    package var separatesLanes: Bool = false
    /// The probability that a voter refuses a request for no reason.
    public var forcedRefusal = 0.0

    // Cloned disks
    /// The mean time between starting clones of a running node's disk, in microseconds. 0 disables cloning.
    public var cloneInterval: UInt64 = 0
    /// `cloneTime` is how long a clone and its original keep swapping the node's network address, and `cloneTurn` is
    /// how long each machine holds the address at a time, both in microseconds.
    public var cloneTime: UInt64 = 5_000_000
    public var cloneTurn: UInt64 = 500_000

    // Wall clocks
    /// The mean time between wall clock faults, in microseconds. A value of 0 disables wall clock faults.
    public var wallClockInterval: UInt64 = 0

    // Operators
    /// The number of spare machines that can become nodes.
    public var spares = 0
    /// The mean time between membership changes requested by operators, in microseconds. A value of 0 disables
    /// membership changes.
    public var membershipInterval: UInt64 = 0
    /// Whether the first epoch has a single node, regardless of `nodes`.
    public var startsAlone = false
    /// Whether new nodes start from a copy of a peer's store.
    public var copiesStores = false
    /// The maximum number of voters.
    public var largestCluster = 5

    // Bugs
    public var plantedBug: PlantedBug?
    /// Whether a `RogueProposer` handles writes even with no bug planted. A run with a bug-free `RogueProposer` is the
    /// control for runs that have a planted bug.
    public var usesRogues = false
    /// Whether nodes are kept from learning what their peers have seen of their stores.
    var hidesWitnesses: Bool {
        plantedBug == .promiseForgotten || plantedBug == .roundUncovered || plantedBug == .rollbackUnnoticed
            || plantedBug == .tailLossUnnoticed
    }
    /// Whether some requests pass through admission control.
    var sendsBatches: Bool {
        seed.isMultiple(of: 2) && !isScripted && !checksProgress && !usesRogues && plantedBug == nil
    }

    var hasRogues: Bool { usesRogues || plantedBug?.isOfProposer ?? false }
    /// Whether simulated operators change the membership. The operators are disabled when the run looks for a planted
    /// bug that is unrelated to membership.
    var hasOperators: Bool { spares > 0 && !usesRogues && plantedBug?.isOfMembership ?? true }
    /// Whether the second fault schedule ("mishaps") is active. The second schedule is disabled when the run looks for
    /// a planted bug that does not need those faults.
    var hasMishaps: Bool {
        mishapInterval > 0 && !mishapKinds.isEmpty && !usesRogues && plantedBug?.needsMishaps ?? true
    }
    /// Whether disks are cloned. To keep runs understandable, cloning is not combined with the second fault schedule or
    /// with membership changes.
    var hasClones: Bool {
        cloneInterval > 0 && !hasMishaps && !hasOperators && !hasRogues
            && (plantedBug == nil || plantedBug == .cloneUnnoticed)
    }
    /// Whether wall clock faults are injected. Wall clock faults are not combined with monotonic clock jumps, which
    /// make clock comparisons meaningless. Wall clock faults are also not combined with membership changes, because a
    /// new voter could put the faulty clocks in the majority.
    var hasWallClocks: Bool {
        wallClockInterval > 0 && !hasOperators && !hasRogues && !plannedFaults.contains(.clockJump)
            && (plantedBug == nil || plantedBug == .clocksUnheard)
    }
    /// Whether the simulator can intercept messages before a replica sees them.
    var meddles: Bool {
        forcedRefusal > 0 && plantedBug == nil && !usesRogues || plantedBug == .rangePromiseForgotten
    }
    /// Disables the checks of internal state, such as I1 to I9, so that a bug must show up in the client histories.
    public var checksHistoriesOnly = false

    /// Creates options for a cluster with no faults, for scripted tests.
    public init(calmSeed seed: UInt64) {
        self.seed = seed
    }

    /// Derives all options from a seed.
    public init(seed: UInt64) {
        self.init(calmSeed: seed)
        var random = SplitMix64(seed: seed ^ 0x5EED)
        nodes = random.pick([3, 3, 3, 3, 3, 5, 5, 7])
        keys = random.pick([1, 2, 4, 4, 8, 16, 256])
        tick = random.pick([5_000, 10_000, 20_000])
        feedPage = random.pick([1, 2, 8, 64])
        drawTiming(&random)
        if random.chance(0.4) { limits.promises = random.pick([1, 2, 8]) }
        if random.chance(0.2) { limits.settlingPerTick = random.pick([1, 4]) }
        // Keep the cache small. Otherwise, a 65,536-entry table would be allocated and cleared every time a node
        // starts.
        limits.recent = 256
        limits.rangeThreshold = random.pick([1, 1, 2, 4, .max])
        limits.takesUnusedRanges = limits.rangeThreshold == 4
        timing.rangePause = random.pick([10_000, 100_000, 1_000_000])
        if random.chance(0.2) { limits.ranges = random.pick([1, 2]) }
        if random.chance(0.1) { limits.requestsPerRegister = random.pick([1, 2]) }
        clients = random.pick([2, 4, 6, 8, 12])
        clientsPerHolder = random.pick([1, 2, 3])
        thinkTime = random.pick([20_000, 100_000, 200_000, 500_000])
        requestTimeout = random.pick([200_000, 1_000_000, 3_000_000])
        readShare = random.pick([0, 0, 0, 0.5, 0.9])
        rushProbability = random.pick([0, 0.05, 0.3])
        drawNetwork(&random)
        drawFaults(&random)
        drawMembership(seed)
        drawMishaps(seed)
        drawClones(seed)
        drawWallClocks(seed)
        drawTurns(seed)
        drawEconomies(seed)
        // If all nodes start settling the same register within a round trip of each other, they preempt each other
        // forever.
        timing.settle = max(timing.settle, delay * 8)
    }

    /// Picks the options for membership changes from a separate random stream, so that the seed's other options are
    /// unaffected.
    private mutating func drawMembership(_ seed: UInt64) {
        var random = SplitMix64(seed: seed ^ 0x0E70C5)
        guard random.chance(0.4) else { return }
        changesMembership(every: random.pick([300_000, 1_000_000, 3_000_000, 10_000_000]))
        startsAlone = random.chance(0.3)
    }

    /// Picks the fair queuing options from a separate random stream. Fair queuing is often left off, because it reduces
    /// the contention that exposes bugs.
    private mutating func drawTurns(_ seed: UInt64) {
        var random = SplitMix64(seed: seed ^ 0x70125)
        limits.lines = random.pick([0, 0, 1, 256])
    }

    /// Picks the optimizations to enable, using a separate random stream.
    private mutating func drawEconomies(_ seed: UInt64) {
        var random = SplitMix64(seed: seed ^ 0x5E771)
        if random.chance(0.3) { limits.unwrittenSettled = random.pick([1, 3]) }
        letsMessagesWait = random.chance(0.3)
        scanTime = random.pick([0, 0, 300, 30_000])
    }

    /// Picks the options for the second fault schedule from a separate random stream.
    private mutating func drawMishaps(_ seed: UInt64) {
        var random = SplitMix64(seed: seed ^ 0x0D15C5)
        if random.chance(0.2) { forcedRefusal = random.pick([0.001, 0.02, 0.2]) }
        guard random.chance(0.5) else { return }
        let kinds: [FaultKind] = [.syncError, .readError, .diskFull, .lostWrite, .slowLinks, .rangeRush, .kindLoss]
        mishapKinds = kinds.filter { _ in random.chance(0.5) }
        mishapInterval = random.pick([200_000, 1_000_000, 3_000_000])
        mishapTime = random.pick([20_000, 500_000, 3_000_000])
    }

    private mutating func drawClones(_ seed: UInt64) {
        var random = SplitMix64(seed: seed ^ 0xC104E5)
        guard random.chance(0.5) else { return }
        cloneInterval = random.pick([1_000_000, 5_000_000])
        cloneTime = random.pick([1_000_000, 5_000_000, 20_000_000])
        cloneTurn = random.pick([20_000, 200_000, 2_000_000])
    }

    private mutating func drawWallClocks(_ seed: UInt64) {
        var random = SplitMix64(seed: seed ^ 0xC10C45)
        if random.chance(0.5) { wallClockInterval = random.pick([300_000, 3_000_000, 10_000_000]) }
    }

    /// Enables membership changes.
    public mutating func changesMembership(every interval: UInt64) {
        spares = 8
        membershipInterval = interval
    }

    func with(seed: UInt64) -> SimulationOptions {
        var options = self
        options.seed = seed
        return options
    }

    private mutating func drawTiming(_ random: inout SplitMix64) {
        // Use shorter timeouts than production, so that each simulated minute exercises more timeout handling.
        let shrink = random.pick([1, 4, 10] as [UInt64])
        timing.attempt /= shrink
        timing.silence /= min(shrink, 4)
        timing.pullTimeout /= shrink
        timing.pullInterval /= shrink
        timing.settle = random.pick([timing.settle, timing.settle / shrink, 20_000])
        timing.readFallback = random.pick([timing.readFallback, 2_000])
    }

    private mutating func drawNetwork(_ random: inout SplitMix64) {
        delay = random.pick([50, 500, 500, 5_000, 20_000])
        if random.chance(0.5) { loss = random.pick([0.001, 0.02, 0.1, 0.3]) }
        if random.chance(0.5) { duplicate = random.pick([0.01, 0.1, 0.5]) }
        if random.chance(0.5) { lateReplay = random.pick([0.001, 0.01, 0.1]) }
        if random.chance(0.4) { reorder = random.pick([0.01, 0.1, 0.5]) }
        if random.chance(0.5) { replyLoss = random.pick([0.01, 0.1]) }
        connectionsSurviveCuts = random.chance(0.5)
        noticesBrokenLinks = random.chance(0.7)
        noticeTime = random.pick([500, 20_000, 200_000])
        syncTime = random.pick([50, 1_000, 1_000, 10_000])
    }

    private mutating func drawFaults(_ random: inout SplitMix64) {
        let kinds: [FaultKind] = [.clog, .partition, .linkFlap, .crash, .powerFailure, .pause, .slowDisk, .clockJump]
        plannedFaults = kinds.filter { _ in random.chance(0.5) }
        faultInterval = random.pick([200_000, 1_000_000, 3_000_000])
        faultTime = random.pick([20_000, 200_000, 1_000_000, 3_000_000])
        if random.chance(0.3) { clockSkew = 7_200_000_000 }
        healsOnlyQuorum = random.chance(0.3)
        if random.chance(0.3) { plannedFaults.append(.logTailLoss) }
        if random.chance(0.4) { plannedFaults.append(.diskRollback) }
    }
}

extension SimulationOptions: CustomStringConvertible {
    /// A one-line summary, printed for a failing seed.
    public var description: String {
        let faults = plannedFaults.map(\.rawValue).joined(separator: " ")
        let mishaps = mishapKinds.map(\.rawValue).joined(separator: " ")
        return """
            seed \(seed): \(nodes) nodes, \(keys) registers, \(clients) clients (\(clientsPerHolder) per holder), \
            think \(thinkTime) us, timeout \(requestTimeout) us, reads \(readShare), rush \(rushProbability); \
            delay \(delay) us, loss \(loss), duplicate \(duplicate), late \(lateReplay), reorder \(reorder), \
            reply loss \(replyLoss), cuts \(connectionsSurviveCuts ? "survived" : "break connections") and \
            \(noticesBrokenLinks ? "noticed" : "unnoticed") after \(noticeTime) us; sync \(syncTime) us; \
            tick \(tick) us, attempt \(timing.attempt) us, settle \(timing.settle) us, promises \(limits.promises), \
            page \(feedPage); every \(faultInterval) us for \(faultTime) us [\(faults)], skew \(clockSkew) us\
            \(hasMishaps ? ", every \(mishapInterval) us for \(mishapTime) us [\(mishaps)]" : "")\
            \(hasClones ? ", a cloned disk every \(cloneInterval) us for \(cloneTime) us, in turns of \(cloneTurn) us" : "")\
            \(hasWallClocks ? ", a wall clock set every \(wallClockInterval) us" : "")\
            \(meddles ? ", refused without a reason \(forcedRefusal)" : "")\
            \(hasOperators ? "\(startsAlone ? ", one at first" : ""), another membership every \(membershipInterval) us" : "")\
            \(healsOnlyQuorum ? ", heals only a quorum" : "")\(hasPorts ? ", ports" : "")\
            \(plantedBug.map { ", planted \($0.rawValue)" } ?? "")
            """
    }
}
