import Paxos

/// The acceptor role, which handles promises and votes for all registers.
extension Replica {
    /// Returns a register's in-memory state, or its stored row if the register is not in memory. The promised ballot is
    /// raised to at least the node's minimum promise (the floor).
    mutating func register(_ key: RegisterKey) -> LiveRegister {
        let (floor, mayHaveRow) = rangeView(of: key)
        guard var register = live[key] else {
            return LiveRegister(stored: mayHaveRow ? reader.register(key) : nil, floor: floor)
        }
        register.acceptor.raise(to: floor)
        return register
    }

    /// Evicts a register from memory if its state can be rebuilt from its stored row and the node's minimum promise
    /// (the floor).
    mutating func rest(_ key: RegisterKey) {
        let durable = durableThrough
        guard let ballots = live.with(key, { $0.ballotsAtRest(durableThrough: durable) }) ?? nil,
            ballots.promised == ballots.accepted || ballots.promised <= floor(of: key)
        else { return }
        live.remove(key)
        guard let accepted = ballots.accepted else { return }
        recent.note(key, accepted)
        settledRanges.note(key, accepted)
    }

    mutating func prepare(_ key: RegisterKey, _ ballot: Ballot, from node: NodeID, in lane: Lane) {
        guard isProposable(ballot) else { return }
        rounds.observe(ballot.round)
        var register = register(key)
        switch register.acceptor.prepare(ballot) {
        case .refused(let seen):
            send(.refused(key, ballot, seen: seen), to: node, in: lane)
        case .promise(let accepted):
            cover(ballot.round)
            let floor = floor(of: key)
            let isNew = live.with(key) { !$0.hasOpenPromise(floor: floor) } ?? true
            let commit = max(register.commit, commitCovering(ballot.round))
            live[key] = register
            if isNew { remember(promiseOf: key) }
            send(.promise(key, ballot, accepted), to: node, in: lane, after: commit)
        }
    }

    mutating func accept(_ key: RegisterKey, _ proposed: Accepted, from node: NodeID, in lane: Lane) {
        guard isProposable(proposed.ballot) else { return }
        rounds.observe(proposed.ballot.round)
        var register = register(key)
        let before = register
        switch register.acceptor.accept(proposed.ballot, proposed.version) {
        case .refused(let seen):
            send(.refused(key, proposed.ballot, seen: seen), to: node, in: lane)
        case .conflict:
            // The proposer tries again under a higher ballot, and then finds both versions.
            break
        case .repeated:
            send(.accepted(key, proposed.ballot), to: node, in: lane, after: register.commit)
        case .write(let settledBase):
            hold(key, register, instead: before, settledBase: settledBase)
            send(.accepted(key, proposed.ballot), to: node, in: lane, after: commit)
        }
    }

    /// Writes an acceptance: the register's row, its log position, and the previous version if that is known to be
    /// chosen.
    mutating func hold(
        _ key: RegisterKey,
        _ register: consuming LiveRegister,
        instead before: LiveRegister,
        settledBase: Version?
    ) {
        guard let accepted = register.acceptor.accepted else {
            preconditionFailure("the register must have an accepted value")
        }
        let old = before.acceptor.accepted?.version
        let isOldChosen = !before.isUnsettled || before.wasChosen
        if let old, !accepted.version.mayReplace(old, isChosen: isOldChosen) { displace(old, of: key) }
        register.wasChosen = isOldChosen && old == accepted.version
        // Without a base, the new version either skips versions that this node missed, or is the old version accepted
        // again under a higher ballot. In both cases, local reads still need the previously accepted version.
        if let old, !before.isUnsettled, settledBase == nil { write(.history(key, old)) }
        settled.close(before.feedSequence)
        register.feedSequence = settled.open(key, settleAt: now.advanced(byMicroseconds: settleDelay))
        register.isUnsettled = true
        let row = StoredRegister(accepted: accepted, feedSequence: register.feedSequence)
        advance(by: .accept(key, row, replacing: before.feedSequence, settledBase: settledBase))
        register.commit = commit
        noteRow(of: key)
        awaitingDurability.append((commit, key))
        live[key] = register
    }

    /// Whether this node may vote on `ballot`. The node ignores reserved ballots, ballots from other epochs, and all
    /// ballots while its store may have lost a vote.
    func isProposable(_ ballot: Ballot) -> Bool {
        votes && ballot.epoch == configuration.epoch && NodeID(checking: UInt64(ballot.node)) != nil
    }

    /// Raises the durable round bound, if necessary, to cover a round that is about to be sent.
    mutating func cover(_ round: UInt64) {
        guard let bound = rounds.cover(round) else { return }
        advance(by: .roundBound(bound))
        roundBoundCommit = commit
    }

    /// Returns the commit that must be durable before `round` may be promised or used.
    func commitCovering(_ round: UInt64) -> UInt64 {
        round <= durableRoundBound ? 0 : roundBoundCommit
    }

    /// Limits the number of promises in memory. To evict the oldest promise, the node raises its minimum promise for
    /// all registers (the floor) to that promise's ballot.
    private mutating func remember(promiseOf key: RegisterKey) {
        promiseOrder.append(key)
        while promiseOrder.count > configuration.limits.promises, let oldest = promiseOrder.popFirst() {
            guard let register = live[oldest], register.hasOpenPromise(floor: floor(of: oldest)) else { continue }
            floor = max(floor, register.acceptor.promised)
            rest(oldest)
        }
    }

    /// How long this node waits for an acceptance to be announced as chosen before it runs a Paxos round itself. The
    /// delay is staggered by the node's place among the voters, because IDs grow with each replacement.
    private var settleDelay: UInt64 {
        let settle = configuration.timing.settle
        let node = configuration.node
        return settle + settle / 4 * UInt64(1 + configuration.quorum.voters.count { $0 < node })
    }
}
