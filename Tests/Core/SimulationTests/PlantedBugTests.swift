import Replication
import Simulation
import TestTiers
import Testing

/// Tests the simulator itself: each planted bug must be found within a budget of seeds.
///
/// Like etcd's list of reproductions, this guards the test harness. If a bug takes many more seeds than it used to, the
/// simulator has lost coverage.
@Suite("Planted bugs")
struct PlantedBugTests {
    /// A bug, the conditions to look for it in, and the seed budget.
    struct Plant: CustomTestStringConvertible, Sendable {
        /// The checks that must find the bug.
        enum Finder: Sendable {
            /// All invariants, including those on the nodes' internal state.
            case everything
            /// Only the responses to clients and the replicas' own assertions.
            case clients
        }

        let bug: PlantedBug
        /// The number of seeds to try, starting at 0.
        let seeds: UInt64
        let finder: Finder
        /// The seed that found the bug fastest when this was written. It is tried first. `nil` if the first seeds do as
        /// well.
        let soonest: UInt64?
        /// The invariant that must detect the bug, or `nil` for any.
        let rule: String?
        let prepare: @Sendable (inout SimulationOptions) -> Void

        init(
            _ bug: PlantedBug,
            seeds: UInt64,
            _ finder: Finder = .everything,
            soonest: UInt64? = nil,
            rule: String? = nil,
            prepare: @escaping @Sendable (inout SimulationOptions) -> Void = { _ in }
        ) {
            self.bug = bug
            self.seeds = seeds
            self.finder = finder
            self.soonest = soonest
            self.rule = rule
            self.prepare = prepare
        }

        var testDescription: String { "\(bug.rawValue), \(finder)" }

        func options(seed: UInt64) -> SimulationOptions {
            var options = SimulationOptions(seed: seed)
            prepare(&options)
            options.plantedBug = bug
            options.checksHistoriesOnly = finder == .clients
            return options
        }
    }

    static let plants: [Plant] = [
        Plant(.ballotReused, seeds: 5, soonest: 14),
        Plant(.ballotReused, seeds: 60, .clients, soonest: 20),
        Plant(.roundSetBack, seeds: 100, soonest: 79, prepare: freshNumbers),
        Plant(.ballotsWithoutNode, seeds: 10),
        Plant(.ballotsWithoutNode, seeds: 10, .clients),
        Plant(.phaseOneSkipped, seeds: 5, soonest: 14),
        Plant(.phaseOneSkipped, seeds: 15, .clients, soonest: 14),
        Plant(.readMaximum, seeds: 10),
        Plant(.readMaximum, seeds: 10, .clients, soonest: 35),
        Plant(.takenFromMaximum, seeds: 5, soonest: 5),
        Plant(.takenFromMaximum, seeds: 5, .clients, soonest: 26),
        Plant(.lateReplyCounted, seeds: 15, soonest: 4),
        Plant(.lateReplyCounted, seeds: 70, .clients, soonest: 38),
        Plant(.voteCountedTwice, seeds: 10, soonest: 22),
        Plant(.voteCountedTwice, seeds: 60, .clients, soonest: 9),
        // The promises for one step also hold for the next, so clients are safe, but the audit history would miss a
        // version.
        Plant(.ownVersionUnproven, seeds: 20, soonest: 16),
        Plant(.ownVersionTrusted, seeds: 20),
        Plant(.ownVersionTrusted, seeds: 20, .clients, soonest: 14),
        // Plain CASPaxos does this and is safe for clients, but the audit history would miss a version.
        Plant(.unsettledBase, seeds: 15),
        Plant(.unprovenAdopted, seeds: 5),
        Plant(.unprovenAdopted, seeds: 5, .clients),
        Plant(.promiseForgotten, seeds: 40, soonest: 21, prepare: quickRestarts),
        Plant(.roundUncovered, seeds: 10, soonest: 3),
        Plant(.roundUncovered, seeds: 60, .clients, soonest: 8, prepare: lateReplies),
        Plant(.rangeExceptionsForgotten, seeds: 30, soonest: 1, prepare: eagerRanges),
        Plant(.rangeExceptionsForgotten, seeds: 30, .clients, soonest: 3, prepare: eagerRanges),
        Plant(.rangeExceptionsForgotten, seeds: 30, prepare: oneWholeCode),
        Plant(.wholeRangePassedOver, seeds: 20, rule: "I15", prepare: missedRanges),
        Plant(.absentVoterAwaited, seeds: 5, rule: "I21") { $0 = SimulationOptions(progressSeed: $0.seed) },
        Plant(.markIgnored, seeds: 10, rule: "I22") { $0 = SimulationOptions(forkSeed: $0.seed) },
        Plant(.displacedDropped, seeds: 10, rule: "I23") { $0 = SimulationOptions(forkSeed: $0.seed) },
        Plant(.writeNotSynced, seeds: 5),
        Plant(.writeNotSynced, seeds: 40, .clients, prepare: powerCuts),
        Plant(.rollbackUnnoticed, seeds: 10),
        Plant(.cloneUnnoticed, seeds: 10, prepare: clonedDisks),
        Plant(.cloneUnnoticed, seeds: 60, .clients, prepare: clonedDisks),
        Plant(.mergeOneRegister, seeds: 50, prepare: busyOperators),
        Plant(.mergeBeforeSeal, seeds: 50, prepare: busyOperators),
        // About one seed in 200 has a replacement in which two lagging voters merge from each other.
        Plant(.mergeFromOne, seeds: 600, soonest: 181, prepare: busyOperators),
        Plant(.tailLossUnnoticed, seeds: 10),
        Plant(.tailLossUnnoticed, seeds: 40, .clients, prepare: lostTails),
        Plant(.witnessNotSynced, seeds: 5, rule: "I7"),
        Plant(.rangePromiseForgotten, seeds: 5, rule: "I8", prepare: eagerRanges),
        Plant(.rangePromiseForgotten, seeds: 60, .clients, prepare: eagerRanges),
        Plant(.unknownTakenForRefused, seeds: 60, soonest: 20, rule: "I14"),
        Plant(.unknownTakenForRefused, seeds: 20, .clients),
        Plant(.clocksUnheard, seeds: 5, rule: "I17", prepare: wrongClocks),
        Plant(.syncErrorIgnored, seeds: 20, prepare: brokenDisks),
        Plant(.unreadableTakenForEmpty, seeds: 20, prepare: brokenDisks),
        Plant(.lostWriteNotMended, seeds: 20, rule: "I15", prepare: brokenDisks),
    ]

    @Test("A planted bug is found within its budget", .deep, arguments: plants)
    func isFound(plant: Plant) {
        let soonest = Budget.effort == 1 ? [plant.soonest].compactMap { $0 } : []
        for seed in soonest + Array(0..<plant.seeds) {
            let report = Simulator.run(plant.options(seed: seed))
            // A liveness failure would point to a bug in the rogue proposer, not to the planted bug.
            guard let found = report.violations.first?.invariant, found != "liveness" else { continue }
            if plant.rule.map({ $0 == found }) ?? true { return }
        }
        Issue.record("not found\(plant.rule.map { " by \($0)" } ?? "") in \(plant.seeds) seeds")
    }

    /// A control, to show that the checks detect the planted bug and not the rogue proposer itself.
    @Test("A rogue proposer with no bug violates no invariant", .deep, arguments: 0..<20 as Range<UInt64>)
    func rogueIsClean(seed: UInt64) {
        var options = SimulationOptions(seed: seed)
        options.duration = Budget.duration
        options.usesRogues = true
        let report = Simulator.run(options)
        #expect(report.passed, "\(report)")
    }

    @Test("Every bug is planted in the simulator, the exhaustive check, or both")
    func tableIsComplete() {
        let planted = Set(PlantedBugTests.plants.map(\.bug)).union(ExhaustiveTests.mutations.map(\.bug))
            .union((EpochTests.mutations + DiskLossTests.mutations).compactMap(\.bug))
        #expect(planted == Set(PlantedBug.allCases))
    }

    /// Mostly disk failures.
    static func brokenDisks(_ options: inout SimulationOptions) {
        options.mishapKinds = [.syncError, .readError, .lostWrite]
        options.mishapInterval = 200_000
        options.mishapTime = 20_000
        options.duration = 20_000_000
        options.spares = 0
    }

    /// Cloned disks that alternate with their originals.
    static func clonedDisks(_ options: inout SimulationOptions) {
        options.nodes = 3
        options.keys = 4
        options.clients = 8
        options.thinkTime = 20_000
        options.spares = 0
        options.mishapInterval = 0
        options.cloneInterval = 500_000
        options.cloneTime = 2_000_000
        options.cloneTurn = 200_000
        options.duration = 20_000_000
    }

    /// Mostly wall clock faults.
    static func wrongClocks(_ options: inout SimulationOptions) {
        options.wallClockInterval = 1_000_000
        options.plannedFaults = []
        options.spares = 0
        options.duration = 20_000_000
    }

    static func eagerRanges(_ options: inout SimulationOptions) {
        options.limits.rangeThreshold = 1
    }

    /// The only register is a CO code, so any violation must concern it.
    static func oneWholeCode(_ options: inout SimulationOptions) {
        eagerRanges(&options)
        options.keysAreBlocks = true
        options.keys = 1
    }

    /// Many numbers are allocated under range promises and rarely changed again, and nodes miss some of them.
    static func missedRanges(_ options: inout SimulationOptions) {
        eagerRanges(&options)
        options.startsAlone = false
        options.nodes = 3
        options.keys = 256
        options.clients = 6
        options.thinkTime = 20_000
        options.readShare = 0
        options.loss = 0.1
        options.delay = 500
        options.faultInterval = 300_000
        options.faultTime = 100_000
        options.duration = 2_000_000
    }

    /// Constant membership changes, with message loss and partitions, so that few nodes hold each chosen version.
    static func busyOperators(_ options: inout SimulationOptions) {
        options.startsAlone = false
        options.nodes = 3
        options.keys = 64
        options.clients = 12
        options.thinkTime = 10_000
        options.rushProbability = 0
        options.loss = 0.3
        options.delay = 500
        options.syncTime = 10_000
        options.feedPage = 10_000
        options.timing.pullInterval = 20_000_000
        options.timing.settle = 20_000_000
        options.timing.attempt = 100_000
        options.plannedFaults = [.partition]
        options.faultInterval = 300_000
        options.faultTime = 100_000
        options.duration = 20_000_000
        options.changesMembership(every: 300_000)
    }

    /// Fast restarts, dueling proposers and delayed messages, so that an ACCEPT reaches a node that promised a higher
    /// ballot and forgot it.
    static func quickRestarts(_ options: inout SimulationOptions) {
        options.keys = 2
        options.clients = 8
        options.clientsPerHolder = 3
        options.thinkTime = 20_000
        options.rushProbability = 0.3
        options.loss = 0.1
        options.lateReplay = 0.2
        options.delay = 5_000
        options.noticeTime = 500
        // A starting node votes only after its peers have answered its heartbeat.
        options.tick = 1_000
        options.timing.heartbeat = 5_000
        options.limits = ReplicaLimits()
        options.limits.recent = 256
        options.limits.rangeThreshold = .max
        options.plannedFaults = [.crash]
        options.faultInterval = 100_000
        options.duration = 20_000_000
    }

    /// Three busy and frequently partitioned nodes, one of which loses the end of its log. There are many numbers, so
    /// that a lost vote is not soon overwritten.
    static func lostTails(_ options: inout SimulationOptions) {
        options.nodes = 3
        options.keys = 256
        options.clients = 24
        options.thinkTime = 500
        options.requestTimeout = 200_000
        options.loss = 0
        options.delay = 500
        options.syncTime = 1_000
        options.noticeTime = 500
        options.readShare = 0.5
        options.plannedFaults = [.logTailLoss, .partition, .partition, .partition, .partition]
        options.faultInterval = 50_000
        options.faultTime = 200_000
        (options.cloneInterval, options.mishapInterval, options.membershipInterval) = (0, 0, 0)
        options.healsOnlyQuorum = false
        options.duration = 2_000_000
    }

    /// Mostly crashes that lose unsynced writes.
    static func powerCuts(_ options: inout SimulationOptions) {
        options.keys = 2
        options.clients = 8
        options.thinkTime = 20_000
        options.syncTime = 10_000
        options.loss = 0
        options.replyLoss = 0
        options.noticeTime = 500
        options.plannedFaults = [.crash, .powerFailure]
        options.faultInterval = 100_000
        options.faultTime = 20_000
        options.duration = 20_000_000
    }

    /// Reads of one number, with so many late duplicates that a reply from before a restart reaches a read after it.
    static func lateReplies(_ options: inout SimulationOptions) {
        options.nodes = 3
        options.keys = 1
        options.readShare = 0.5
        options.lateReplay = 0.5
        options.faultInterval = 50_000
        options.faultTime = 20_000
    }

    /// Mostly empty registers and heavy message loss, so that nothing pushes a reset round back up. E2 needs this to
    /// cause harm.
    static func freshNumbers(_ options: inout SimulationOptions) {
        options.nodes = 3
        options.keys = 256
        options.clients = 12
        options.loss = 0.3
        options.delay = 500
        options.requestTimeout = 200_000
        options.timing.attempt = 100_000
        options.timing.settle = 10_000_000
        options.thinkTime = 20_000
        options.rushProbability = 0
        options.readShare = 0
        options.plannedFaults = [.partition, .linkFlap]
        options.duration = 20_000_000
    }
}
