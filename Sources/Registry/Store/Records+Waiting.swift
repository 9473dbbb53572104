import Numbering
import Paxos
import Replication

/// Waits for changes to reach the local replica. It gives no signal for them, so these methods poll.
extension Records {
    /// Returns `false` if the condition does not come true in time.
    func wait(upTo limit: Duration, until isMet: () async -> Bool) async -> Bool {
        if await isMet() { return true }
        let deadline = ContinuousClock.now + limit
        while ContinuousClock.now < deadline, (try? await Task.sleep(for: .milliseconds(5))) != nil {
            if await isMet() { return true }
        }
        return false
    }

    /// Whether the local replica has a version of a record, or a later one.
    func has(_ key: RegisterKey, version: UInt64) -> Bool { registers.local(key)?.version.number ?? 0 >= version }

    /// Lets the caller's next local read find the versions that its changes ended with.
    func awaitOwn(_ outcomes: some Sequence<(RegisterKey, Outcome)>) async {
        guard !isDryRun, limits.gossipDelay > .zero else { return }
        let isRacing = registers.mayLackOwnChoice
        var missing: ArraySlice<(key: RegisterKey, version: UInt64)> = []
        for (key, outcome) in outcomes {
            switch outcome {
            case .chosen(let accepted) where isRacing, .unchanged(let accepted?):
                missing.append((key, accepted.version.number))
            case .chosen, .unchanged(nil), .refused, .unknown: break
            }
        }
        guard !missing.isEmpty else { return }
        _ = await wait(upTo: limits.gossipDelay * 2) {
            missing = missing.drop { has($0.key, version: $0.version) }
            return missing.isEmpty || status.storeTrouble != nil
        }
    }

    /// Returns whether the local replica has caught up in time. Before routes are withdrawn, it reads a majority's logs,
    /// because it could miss a number that no peer has announced yet.
    func catchUp(forWithdrawal isWithdrawal: Bool) async -> Bool {
        // Once is enough for all parts of a list, until one takes a turn: later numbers count as allocated afterward.
        let watch = RouteWatch.current
        guard isWithdrawal, watch?.hasReadMajority != true else { return (try? await catchUp()) != nil }
        guard await registers.catchUpWithMajority(timeout: limits.commandTimeout) else { return false }
        watch?.noteMajorityRead(true)
        return true
    }

    /// What a request gets if this node could not catch up or read from a quorum in time. Clients try another node.
    var unreachable: RequestFailure { .unavailable(status.isQuorumReachable ? .overloaded : .noQuorum) }

    /// Waits until the local replica has every change that the reachable peers have announced so far.
    func catchUp() async throws(Setback) {
        let heads = status.memberPeers.mapValues(\.head)
        let isCurrent = await wait(upTo: limits.deactivationStep) {
            let status = status
            return !status.reachablePeers.contains { node in
                status.peers[node].map { !$0.isQuarantined && $0.cursor < min($0.head, heads[node] ?? 0) } ?? false
            }
        }
        guard isCurrent else { throw .temporary("the node is still catching up") }
    }
}
