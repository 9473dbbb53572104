import Paxos
import Replication

extension SimulationOptions {
    /// Derives a run that checks I21: clients compete for a few numbers while the largest possible minority fails.
    package init(progressSeed seed: UInt64) {
        self.init(calmSeed: seed)
        var random = SplitMix64(seed: seed ^ 0x960)
        checksProgress = true
        nodes = random.pick([3, 3, 4, 5, 7])
        keys = random.pick([1, 2, 16, 256])
        clients = random.pick([2, 3, 6])
        clientsPerHolder = random.pick([1, clients])
        thinkTime = random.pick([2_000, 50_000])
        rushProbability = random.pick([0.05, 0.5])
        delay = random.pick([100, 1_000, 5_000])
        linkDelays = Array(repeating: Array(repeating: delay, count: nodes), count: nodes)
        (tick, letsMessagesWait, limits.recent) = (5_000, true, 256)
        (timing.attempt, timing.silence) = (3_000_000, 3_000_000)
        (plannedFaults, faultInterval, duration) = ([.crash, .pause, .slowDisk, .slowLinks], 2_000_000, 6_000_000)
    }
}

/// I21: while a majority is healthy, a request at one of its nodes ends within a bounded number of round trips.
extension World {
    /// How many round trips a request may take, and how many more for each client that wants its register.
    private static let limit: (base: UInt64, perClient: UInt64) = (20, 5)
    /// The time by which all nodes are connected and vote. Before that, messages are lost.
    static let startupTime: UInt64 = 500_000

    mutating func chooseMinority() {
        var healthy = Array(nodes.indices)
        for _ in quorum.size..<nodes.count {
            let node = healthy.remove(at: random.draw(below: healthy.count))
            nodes[node].failure = random.pick(options.plannedFaults)
        }
    }

    mutating func failMinority() {
        for case (let node, let kind?) in nodes.map(\.failure).enumerated() {
            faults.note(kind)
            record(.noted("fails: \(kind.rawValue)", nodes[node].id))
            switch kind {
            case .crash: crash(node)
            case .pause: nodes[node].pausedUntil = options.duration
            case .slowDisk: (nodes[node].diskSlowness, nodes[node].slowUntil) = (500, options.duration)
            default:
                let slowness = 400_000 / options.delay
                for other in nodes.indices {
                    (links[node][other].slowness, links[other][node].slowness) = (slowness, slowness)
                }
            }
        }
    }

    mutating func checkProgress(of attempt: WorldEvent.Attempt) {
        // A round trip includes the voter's sync, and the tick that sends deferred messages and fires timers.
        let roundTrips = (now - attempt.sent) / (2 * options.delay + options.syncTime + options.tick)
        guard nodes[attempt.node].failure == nil, !isHealing,
            roundTrips >= Self.limit.base
        else { return }
        let key = operations[attempt.operation].key
        let clients = Set(
            operations.lazy.filter { $0.key == key && $0.completed ?? .max >= attempt.sent }.map(\.client)
        )
        guard roundTrips >= Self.limit.base + Self.limit.perClient * UInt64(clients.count) else { return }
        let text = "\(nodes[attempt.node].id) took \(roundTrips) round trips, with \(clients.count) clients competing"
        violate(Violation("I21", key: key, text))
    }
}
