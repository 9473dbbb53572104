import Paxos

/// Fair queuing for contended registers. A node that loses an attempt announces that it is waiting, and every node
/// yields to the nodes that have waited longer.
///
/// The queue is advisory and has no effect on safety. Nodes may see different queues, and a node may wait briefly for a
/// peer that has crashed.
extension Replica {
    /// Records that `node` joined the register's queue at `place`, or left it if `place` is `nil`.
    mutating func heardWaiting(_ key: RegisterKey, _ place: Ballot?, of node: NodeID) {
        guard configuration.limits.lines > 0 else { return }
        guard let place else {
            leaveLine(key, node.rawValue)
            if contests[key]?.passing?.node == node.rawValue { startAttempt(key) }
            return
        }
        guard place.node == node.rawValue else { return }
        rounds.observe(place.round)
        if lines[key] == nil {
            // Dropping the fair queues is safe, because the queued requests simply compete as if no node were waiting.
            if lines.count >= configuration.limits.lines { lines.removeAll() }
            lines[key] = WaitingLine()
        }
        lines[key]?.enter(place)
    }

    /// Joins the register's queue for the current request and notifies the peers.
    mutating func takePlace(_ key: RegisterKey, _ place: Ballot) {
        guard configuration.limits.lines > 0, !(lines[key]?.has(place.node) ?? false) else { return }
        heardWaiting(key, place, of: configuration.node)
        for node in others { send(.waiting(key, place), to: node) }
    }

    /// Leaves the queue when the current request ends, so that the nodes behind this node can proceed.
    mutating func givePlaceUp(_ key: RegisterKey) {
        let own = configuration.node.rawValue
        guard !lines.isEmpty, lines[key]?.has(own) ?? false else { return }
        leaveLine(key, own)
        for node in others { send(.waiting(key, nil), to: node) }
    }

    private mutating func leaveLine(_ key: RegisterKey, _ node: UInt16) {
        lines[key]?.leave(node)
        if lines[key]?.places.isEmpty ?? false { lines[key] = nil }
    }

    /// Removes a node from the queue after that node's ballot is chosen.
    mutating func served(_ key: RegisterKey, _ chosen: Ballot) {
        guard !lines.isEmpty else { return }
        lines[key]?.served(chosen)
        if lines[key]?.places.isEmpty ?? false { lines[key] = nil }
    }

    /// Defers the current request if another reachable node is ahead of this one in the queue.
    ///
    /// - Returns: Whether the request was deferred.
    mutating func letsPass(_ key: RegisterKey) -> Bool {
        guard !lines.isEmpty, lines[key] != nil, let current = contests[key]?.current, current.id != Replica.ownRequest
        else { return false }
        // Join the queue behind every waiting node that this node knows of.
        takePlace(key, Ballot(epoch: configuration.epoch, round: rounds.current + 1, node: configuration.node))
        let first = lines[key]?.places.first { isPresent($0.node) }
        guard let first, first.node != configuration.node.rawValue else { return false }
        contests[key]?.passing = first
        if current.attempts == 0 {
            // Reset the proposer, so that late replies to the previous request are not applied to this one.
            contests[key]?.proposer = Proposer(quorum: configuration.quorum)
            contests[key]?.lost = nil
        }
        let due = now.advanced(byMicroseconds: turnTime(of: first.node))
        timers.set(.turn(key, after: first), at: min(due, current.deadline))
        return true
    }

    /// Stops yielding to another node.
    ///
    /// Late replies can complete an attempt while its request is deferred. The deferred request must not be restarted
    /// when this node learns the result. If the deferred request were restarted, the next queued request would receive
    /// the wrong outcome.
    mutating func comeToTurn(_ key: RegisterKey) { contests.with(key) { $0.passing = nil } }

    private func isPresent(_ node: UInt16) -> Bool {
        node == configuration.node.rawValue || NodeID(checking: UInt64(node)).map { isReachable($0) } ?? false
    }

    /// Skips a node that did not take its turn in time.
    mutating func turnPassed(_ key: RegisterKey, _ first: Ballot) {
        guard contests[key]?.passing == first else { return }
        leaveLine(key, first.node)
        startAttempt(key)
    }

    /// The estimated time until this node learns the result of another node's turn, in microseconds. The estimate
    /// includes the announcement of the previous turn, both Paxos phases, and the announcement of the result.
    ///
    /// The rival's quorum is at most as far away as this node's quorum is by way of this node. No other peer's delay
    /// counts, because it may be the one that is slow. A distant rival gets its full time only once it has joined the
    /// queue, so leave it out until then.
    func turnTime(of rival: UInt16? = nil) -> UInt64 {
        func roundTrip(to node: NodeID) -> UInt64? {
            node == configuration.node ? 0 : isReachable(node) ? peers[node]?.roundTripMicroseconds : nil
        }
        let toQuorum = roundTripToQuorum(\.roundTripMicroseconds)
        let toRival = rival.flatMap { NodeID(checking: UInt64($0)) }.flatMap(roundTrip) ?? toQuorum
        return 3 * toRival + 2 * toQuorum + 4 * configuration.timing.backoff
    }
}
