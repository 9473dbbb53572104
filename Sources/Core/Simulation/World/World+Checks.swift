import Paxos
import Replication

/// The invariants that are checked at every step, with full knowledge of the cluster.
extension World {
    mutating func violate(_ violation: Violation?) {
        guard let violation, violations.isEmpty else { return }
        guard !options.forks || ForkScript.invariants.contains(violation.invariant) else { return }
        let inside: Set<String> = ["I1", "I2", "I3", "I4", "I5", "I6", "I7", "I8", "I9", "I15", "I17", "I19"]
        guard !options.checksHistoriesOnly || !inside.contains(violation.invariant) else { return }
        violations.append(violation)
    }

    private mutating func violate(_ violation: Violation?, _ key: Int, _ node: Int) {
        guard let violation else { return }
        violate(Violation(violation.invariant, key: key, "\(nodes[node].id) on \(keys[key]): \(violation.text)"))
    }

    /// Checks a message that a node is sending.
    mutating func check(_ message: PeerMessage, from node: Int) {
        if nodes[node].isAmnesiac, message.isOfVoter {
            violate(
                Violation("I5", "\(nodes[node].id) says \(message.summary), although its store has forgotten votes")
            )
        }
        if let epoch = message.voterEpoch { checkEpoch(epoch, of: message, by: node) }
        switch message {
        case .promise(let key, let ballot, let accepted):
            let key = keys.index(of: key)
            let synced = nodes[node].disk.synced.registers[key]
            let bound = nodes[node].disk.synced.roundBound
            violate(votes[node][key].saidPromise(ballot, accepted, synced: synced, roundBound: bound), key, node)
        case .promiseRange(let range, let ballot, let touched):
            checkPromise(of: range, ballot, touched, node)
        case .accept(let key, let proposed):
            let key = keys.index(of: key)
            violate(chains[key].sawProposal(proposed), key, node)
        case .accepted(let key, let ballot):
            let key = keys.index(of: key)
            violate(votes[node][key].saidAccepted(ballot, synced: nodes[node].disk.synced.registers[key]), key, node)
        case .readReply(let key, _, _, let accepted):
            let key = keys.index(of: key)
            let synced = nodes[node].disk.synced.registers[key]
            violate(votes[node][key].saidHolding(accepted?.ballot, synced: synced), key, node)
        case .chosen(let key, let ballot):
            let key = keys.index(of: key)
            guard !chains[key].isChosen(ballot) else { break }
            violate(Violation("I9", "says that \(ballot) is chosen"), key, node)
        case .value(let key, let accepted):
            checkShown(accepted, keys.index(of: key), node)
        case .feed(_, _, let entries, let next, _):
            for entry in entries { checkEntry(entry, node) }
            if !entries.isEmpty { checkPosition(next, node) }
        case .mergePage(let page):
            if !page.entries.isEmpty { checkPosition(page.next, node) }
        case .heartbeat(let heartbeat):
            checkWitnesses(heartbeat, node)
        case .prepare, .refused, .prepareRange, .refusedRange, .read, .fetch, .waiting, .feedPull, .historyPull,
            .history, .membership, .mergePull, .summaryPull, .summaryPage:
            break
        }
    }

    /// Checks that a node does not reply as a voter in an epoch where it has no vote, or in one that it has left (I5).
    private mutating func checkEpoch(_ epoch: UInt32, of message: PeerMessage, by node: Int) {
        let id = nodes[node].id
        if quorum(of: epoch).map({ !$0.isVoter(id) }) ?? true {
            violate(Violation("I5", "\(id) says \(message.summary), and has no vote in epoch \(epoch)"))
        }
        if epoch < nodes[node].lastEpoch {
            violate(Violation("I5", "\(id) says \(message.summary), and has voted in epoch \(nodes[node].lastEpoch)"))
        }
        nodes[node].lastEpoch = max(nodes[node].lastEpoch, epoch)
    }

    /// Checks that a heartbeat reports only durable state (I7), both for the sender's store and for the other stores
    /// that the sender has seen. If a heartbeat reported unsynced state, a healthy store could be quarantined after its
    /// next crash.
    private mutating func checkWitnesses(_ heartbeat: Heartbeat, _ node: Int) {
        if let said = heartbeat.witness { checkWitness(said, of: node, by: node) }
        for other in nodes.indices {
            if let said = heartbeat.seen[nodes[other].store] { checkWitness(said, of: other, by: node) }
        }
    }

    private mutating func checkWitness(_ said: StoreWitness, of node: Int, by speaker: Int) {
        let held = nodes[node].disk.synced.witness.merged(with: nodes[node].disk.forgotten)
        guard held.isBehind(said) else { return }
        violate(
            Violation(
                "I7",
                "\(nodes[speaker].id) says that \(nodes[node].id)'s store got to feed position \(said.feedSequence) "
                    + "and round bound \(said.roundBound); synced were \(held.feedSequence) and \(held.roundBound)"
            )
        )
    }

    /// Checks that a replication log page ends at a durable position (I7). If a page included unsynced positions, its
    /// reader would skip the entries that reuse those positions after a crash.
    private mutating func checkPosition(_ next: UInt64, _ node: Int) {
        let synced = nodes[node].disk.synced.lastPosition
        guard next > synced, !nodes[node].isAmnesiac else { return }
        violate(Violation("I7", "\(nodes[node].id) shows its feed up to \(next); synced is \(synced)"))
    }

    /// Checks a range promise as a promise for each register that it covers.
    private mutating func checkPromise(of range: RegisterRange, _ ballot: Ballot, _ touched: RangeMap, _ node: Int) {
        let synced = nodes[node].disk.synced
        for key in 0..<keys.count {
            guard let place = keys[key].place, place.range == range, !touched.contains(place.index) else { continue }
            let row = synced.registers[key]
            let bound = synced.roundBound
            violate(votes[node][key].saidPromiseOfRange(ballot, synced: row, roundBound: bound), key, node)
        }
    }

    private mutating func checkEntry(_ entry: FeedEntry, _ node: Int) {
        let key = keys.index(of: entry.key)
        guard !chains[key].isChosen(entry.ballot) else {
            if let version = entry.version { checkShown(Accepted(ballot: entry.ballot, version: version), key, node) }
            return
        }
        violate(Violation("I9", "its feed names \(entry.ballot), which is not chosen"), key, node)
    }

    /// Checks a version that a node presents as chosen to a peer or a client.
    mutating func checkShown(_ accepted: Accepted, _ key: Int, _ node: Int) {
        guard !chains[key].isChosen(accepted) else { return }
        violate(Violation("I9", "shows \(accepted.ballot), which is not chosen"), key, node)
    }

    /// Checks a write that a node submits to its disk.
    mutating func check(_ write: StoreWrite, by node: Int) {
        switch write {
        case .accept(let key, let row, _, let settledBase):
            let key = keys.index(of: key)
            violate(chains[key].sawProposal(row.accepted), key, node)
            let isChosen = chains[key].isChosen(row.accepted)
            // A version that is merged from an earlier epoch during a membership change does not count as a vote.
            let isMerged = row.accepted.ballot.epoch < nodes[node].writtenSeal
            violate(votes[node][key].wrote(row.accepted.ballot, isChosen: isChosen || isMerged), key, node)
            if let settledBase { checkPast(settledBase, key, node) }
        case .chosen(let key, let row):
            let key = keys.index(of: key)
            checkShown(row.accepted, key, node)
        case .history(let key, let version):
            checkPast(version, keys.index(of: key), node)
        case .seal(let membership):
            nodes[node].writtenSeal = membership.epoch
        case .settledThrough:
            guard options.plantedBug == .mergeBeforeSeal, nodes[node].replica?.core.status.next == nil else { break }
            // Save the stale disk image that peers will read when they merge this node's acceptances. The image can be
            // from up to 50 ms before the node stopped voting in the old epoch.
            nodes[node].olderImage = nodes[node].disk.visible
        case .displaced(let key, let version):
            violate(Violation("fork", "finds a rival of version \(version.number)"), keys.index(of: key), node)
        case .quarantine where !nodes[node].isAmnesiac && options.plantedBug == nil:
            violate(Violation("I22", "\(nodes[node].id) enters quarantine, although its store has lost nothing"))
        case .roundBound, .leaveBranch, .cursor, .witness, .mark, .past, .quarantine, .activate:
            break
        }
    }

    private mutating func checkPast(_ version: Version, _ key: Int, _ node: Int) {
        guard chains[key].version(version.number) != version else { return }
        violate(Violation("I9", "puts version \(version.number) into the history, which is not chosen"), key, node)
    }

    /// Records that a batch has become durable.
    mutating func noteSafe(_ node: Int, _ batch: SimulatedDisk.Batch) {
        for write in batch.writes {
            if case .seal(let membership) = write { nodes[node].safeSeal = membership.epoch }
            guard case .accept(let name, let row, _, _) = write else { continue }
            let key = keys.index(of: name)
            let ballot = row.accepted.ballot
            // A version that is merged from an earlier epoch during a membership change does not count as a vote.
            let quorum = ballot.epoch < nodes[node].safeSeal ? nil : quorum(of: ballot.epoch)
            violate(chains[key].voted(nodes[node].id, row.accepted, quorum), key, node)
            if key >= keys.count { noteChosen(name) }
        }
    }

    mutating func checkDisk(_ node: Int) {
        guard let damage = nodes[node].disk.damage else { return }
        violate(Violation("I2", "\(nodes[node].id)'s store: \(damage)"))
    }
}
