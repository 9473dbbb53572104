import Paxos

/// Where several nodes want one register, they take turns: who lost an attempt tells the others, and each lets those go first
/// that have waited longer.
///
/// A line says who is polite to whom for a while, and decides nothing: two nodes may see different ones, and one may wait for a
/// node that has died.
extension Replica {
    /// A node waits for its turn. `place`: `nil` when it does no longer.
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
            // Whoever is forgotten bids as if nobody had waited.
            if lines.count >= configuration.limits.lines { lines.removeAll() }
            lines[key] = WaitingLine()
        }
        lines[key]?.enter(place)
    }

    /// Takes a place for the present request, and tells the others.
    mutating func takePlace(_ key: RegisterKey, _ place: Ballot) {
        guard configuration.limits.lines > 0, !(lines[key]?.has(place.node) ?? false) else { return }
        heardWaiting(key, place, of: configuration.node)
        for node in others { send(.waiting(key, place), to: node) }
    }

    /// The present request ends. Those behind it need not wait for it.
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

    /// A node's turn has ended with this ballot.
    mutating func served(_ key: RegisterKey, _ chosen: Ballot) {
        guard !lines.isEmpty else { return }
        lines[key]?.served(chosen)
        if lines[key]?.places.isEmpty ?? false { lines[key] = nil }
    }

    /// Has the present request wait while another node comes before this one.
    ///
    /// - Returns: Whether it waits.
    mutating func letsPass(_ key: RegisterKey) -> Bool {
        guard !lines.isEmpty, lines[key] != nil, let current = contests[key]?.current, current.id != Replica.ownRequest
        else { return false }
        // Behind all that this node has heard of.
        takePlace(key, Ballot(epoch: configuration.epoch, round: rounds.current + 1, node: configuration.node))
        let first = lines[key]?.places.first { isPresent($0.node) }
        guard let first, first.node != configuration.node.rawValue else { return false }
        contests[key]?.passing = first
        if current.attempts == 0 {
            // Late answers to the request before are not for this one.
            contests[key]?.proposer = Proposer(quorum: configuration.quorum)
            contests[key]?.lost = nil
        }
        timers.set(.turn(key, after: first), at: min(now.advanced(byMicroseconds: patience), current.deadline))
        return true
    }

    /// Late answers were enough while the present request let others go first. What is learned by them must not start it again,
    /// for then the request after it would get its answer.
    mutating func comeToTurn(_ key: RegisterKey) { contests.with(key) { $0.passing = nil } }

    private func isPresent(_ node: UInt16) -> Bool {
        node == configuration.node.rawValue || NodeID(checking: UInt64(node)).map { isReachable($0) } ?? false
    }

    /// Who was let go first has not come in time.
    mutating func turnPassed(_ key: RegisterKey, _ first: Ballot) {
        guard contests[key]?.passing == first else { return }
        leaveLine(key, first.node)
        startAttempt(key)
    }

    /// How long another node's turn takes until this one hears how it ended, roughly: the word of the turn before, two phases,
    /// and the way here.
    var patience: UInt64 {
        let longest = peers.values.lazy.compactMap(\.roundTripMicroseconds).max() ?? 0
        return longest * 3 + configuration.timing.backoff * 4
    }
}
