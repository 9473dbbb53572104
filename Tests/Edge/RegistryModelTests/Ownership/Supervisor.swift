import Paxos
import RegistryTestSupport
import Replication
import Synchronization
import Wire

/// Interleaves the nodes' rounds by a seed, kills a node, and keeps the order of all writes.
///
/// During a race, one node has the turn and the others wait before their next proposal or quorum read. The thread
/// scheduler therefore has no say in the order.
final class Supervisor: RegisterSupervisor {
    struct Write {
        let key: RegisterKey
        let history: [Version]
    }

    private struct State {
        var writes: [Write] = []
        /// How many more writes each doomed node makes.
        var lives: [NodeID: Int] = [:]
        /// The nodes in the race. The first has the turn.
        var racers: [NodeID] = []
        var waiting: [(node: NodeID, continuation: CheckedContinuation<Void, Never>)] = []
        var random = SplitMix64(seed: 0)
        /// The turn passes at one in so many rounds.
        var odds: UInt64 = 2

        mutating func wakeFirst() {
            for waiter in waiting where waiter.node == racers.first { waiter.continuation.resume() }
            waiting.removeAll { [first = racers.first] in $0.node == first }
        }
    }

    private let state = Mutex(State())

    /// The writes since the last call, oldest first.
    func takeWrites() -> [Write] {
        state.withLock { state in
            defer { state.writes = [] }
            return state.writes
        }
    }

    func kill(_ node: NodeID, afterWrites count: Int) { state.withLock { $0.lives[node] = count } }

    func isDead(_ node: NodeID) -> Bool { state.withLock { $0.lives[node] == 0 } }

    // MARK: - Races

    func startRace(of nodes: [NodeID], seed: UInt64) {
        state.withLock { state in
            state.racers = nodes
            state.random = SplitMix64(seed: SplitMix64.mixed(seed))
            // With seed 0, the nodes alternate, so both check before either writes. Long turns let a short request land
            // late in a long job.
            state.odds = seed == 0 ? 1 : [2, 4, 8][Int(seed % 3)]
        }
    }

    func waitForTurn(of node: NodeID) async {
        await withCheckedContinuation { continuation in
            state.withLock { state in
                state.waiting.append((node, continuation))
                if !state.racers.contains(node) { state.waiting.removeLast().continuation.resume() }
                state.wakeFirst()
            }
        }
    }

    func leaveRace(_ node: NodeID) {
        state.withLock { state in
            state.racers.removeAll { $0 == node }
            state.wakeFirst()
        }
    }

    // MARK: - RegisterSupervisor

    func admits(_ node: NodeID, to key: RegisterKey) async -> Bool {
        guard state.withLock({ $0.racers.count > 1 }) else { return !isDead(node) }
        await waitForTurn(of: node)
        // A node can reach carriers and customers in an order that no seed controls.
        if let kind = RegisterKeys.kind(of: key), kind == .ocn || kind == .customer { return true }
        state.withLock { state in
            guard state.random.next() % state.odds == 0 else { return }
            state.racers.append(state.racers.removeFirst())
            state.wakeFirst()
        }
        await waitForTurn(of: node)
        return true
    }

    func node(_ node: NodeID, wrote key: RegisterKey, history: [Version]) {
        state.withLock { state in
            state.writes.append(Write(key: key, history: history))
            if let lives = state.lives[node] { state.lives[node] = max(0, lives - 1) }
        }
    }
}
