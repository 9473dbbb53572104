import Replication

/// Tells whether this node's copy can be relied on. The API, the console and the scheduler ask before they start on work.
extension Records {
    package var isCurrent: Bool { stored.isCurrent }

    /// Whether the copy is old now, but will become current by itself.
    package var isCatchingUp: Bool {
        guard !isCurrent else { return false }
        let status: ReplicaStatus = status
        return status.isQuorumReachable && status.storeTrouble == nil
    }

    /// Gives a node that is catching up a moment to finish, and returns whether it is current.
    package func awaitCurrency() async -> Bool {
        _ = await wait(upTo: limits.gossipDelay * 4) { !isCatchingUp }
        return isCurrent
    }
}
