import Paxos

/// Propagates chosen versions between nodes, and finishes accepted proposals that were never announced as chosen.
extension Replica {
    /// Records that `ballot` is chosen, and settles the register if this node holds that ballot.
    mutating func markChosen(_ key: RegisterKey, _ ballot: Ballot) {
        if Membership.isKey(key), let accepted = register(key).acceptor.accepted, accepted.ballot == ballot {
            noteMembership(key, accepted)
        }
        guard let row = live.with(key, { $0.settle(ballot) }) ?? nil else { return }
        settled.close(row.feedSequence)
        write(.chosen(key, row))
        if !isFull, settled.through - writtenSettledThrough >= configuration.limits.unwrittenSettled {
            writeSettledThrough()
        }
        rest(key)
        noteSettled(key)
        served(key, ballot)
        winnerIsKnown(key)
    }

    /// Handles a peer's announcement that `ballot` is chosen, and fetches the version if this node missed it.
    mutating func learnChosen(_ key: RegisterKey, _ ballot: Ballot, from node: NodeID, in lane: Lane) {
        let held = acceptedBallot(key)
        if held == ballot {
            markChosen(key, ballot)
        } else if held < ballot, standing != .waiting {
            send(.fetch(key), to: node, in: lane)
        }
    }

    mutating func acceptedBallot(_ key: RegisterKey) -> Ballot {
        rememberedBallot(key) ?? reader.register(key)?.accepted.ballot ?? .zero
    }

    /// Returns the register's accepted ballot from memory, or `nil` if finding it requires a store lookup.
    mutating func rememberedBallot(_ key: RegisterKey) -> Ballot? {
        live.with(key) { $0.acceptor.accepted?.ballot ?? .zero } ?? recent[key]
    }

    mutating func sendValue(_ key: RegisterKey, to node: NodeID, in lane: Lane) {
        let register = register(key)
        guard let accepted = register.acceptor.accepted, !register.isUnsettled else { return }
        send(.value(key, accepted), to: node, in: lane, after: register.commit)
    }

    /// Adopts a chosen version that this node may have missed.
    ///
    /// - Returns: Whether the version was new to this node.
    @discardableResult
    mutating func adopt(_ key: RegisterKey, _ chosen: Accepted) -> Bool { adopt(key, chosen, over: register(key)) }

    /// Like `adopt(_:_:)`, for callers that have already loaded the register.
    @discardableResult
    mutating func adopt(_ key: RegisterKey, _ chosen: Accepted, over before: LiveRegister) -> Bool {
        guard standing != .waiting else { return false }
        var register = before
        switch register.acceptor.adopt(chosen: chosen) {
        case .conflict:
            displace(chosen.version, of: key)
            return false
        case .write(let settledBase):
            rounds.observe(chosen.ballot.round)
            hold(key, register, instead: before, settledBase: settledBase)
            markChosen(key, chosen.ballot)
            return true
        case nil, .repeated, .refused:
            markChosen(key, chosen.ballot)
            return false
        }
    }

    /// Runs a Paxos round on each register whose acceptance is still not known to be chosen, because the proposer
    /// failed or its announcement was lost.
    mutating func settleOverdue() {
        // Behind a backlog, announcements are more likely queued than lost, and these rounds would join that queue.
        guard isQuorumReachable, refusing == nil, backlog < configuration.timing.settle / 2 else { return }
        let keys = settled.overdue(
            Moment(microseconds: now.microseconds - min(now.microseconds, settleGrace)),
            pause: configuration.timing.settle * UInt64(configuration.quorum.voters.count),
            // Run no more rounds at once than the node can remember promises for, because evicting a promise raises the
            // minimum ballot for all registers and aborts other rounds.
            limit: min(configuration.limits.settlingPerTick, configuration.limits.promises)
        )
        for key in keys where !contests.contains(key) {
            requestCount += 1
            let deadline = now.advanced(byMicroseconds: attemptTime(in: .bulk) * 4)
            enter(Contest.Request(id: Replica.ownRequest, change: .identity, deadline: deadline, lane: .bulk), key)
        }
        if !keys.isEmpty { effects.events.append(.settling(count: keys.count)) }
    }

    /// The request ID for rounds that this node starts on its own behalf.
    static var ownRequest: UInt64 { 0 }

    /// Persists the position up to which the replication log is known to be chosen, so that a restart has few log
    /// entries to scan.
    mutating func writeSettledThrough() {
        guard settled.through > writtenSettledThrough else { return }
        writtenSettledThrough = settled.through
        write(.settledThrough(settled.through))
    }
}
