import Paxos

/// Detects whether this node's store has lost any promises or votes (safety rules 14 to 16).
///
///     heartbeat:  carries the run ID, this store's durable witness, the highest witness seen of every other store, and
///                 the receiver's latest mark
///     startup:    wait until a quorum, counting this node, has replied to this run and reports nothing missing here
///
/// The wait at startup takes one round trip. The wait lets the node detect a restored backup or snapshot, provided that
/// the store advanced after the copy was taken and at least one responding peer saw the later state. The store itself
/// is responsible for detecting a write-ahead log that lost its most recent writes.
///
/// During the wait at startup, a node adopts no versions and does not raise its round bound, because new writes would
/// advance its progress counters (its witness) and hide the data loss. If no responding peer saw the later state, the
/// store does advance, and only its mark reveals the loss when such a peer returns (I22).
extension Replica {
    /// The progress counters that this store would still have if the node crashed now.
    package var durableWitness: StoreWitness {
        StoreWitness(feedSequence: durableFeedSequence, roundBound: durableRoundBound)
    }

    /// The progress counters to send in heartbeats, or `nil` once this store is known to have lost data.
    var ownWitness: StoreWitness? { standing == .quarantined ? nil : durableWitness }

    /// Makes a write that advances the store's witness. A run that makes none leaves no trace, so a copy from before it
    /// has lost nothing.
    mutating func advance(by change: consuming StoreWrite) {
        if past.beginnings.last?.run != run {
            past.begin(run, from: durableWitness)
            write(.past(past))
        }
        write(change)
    }

    mutating func noteWitnesses(_ heartbeat: Heartbeat, from node: NodeID) {
        if let witness = heartbeat.witness { noteWitness(witness, of: heartbeat.store) }
        for (store, witness) in heartbeat.seen where store != configuration.store { noteWitness(witness, of: store) }
        if let seen = heartbeat.seen[configuration.store], durableWitness.isBehind(seen) { return quarantine(seen) }
        if let mark = heartbeat.mark, past.lacks(mark, at: durableWitness) { return quarantine(mark.witness) }
        // Ignore replies to heartbeats sent before this node restarted, because those replies may predate writes that
        // the store has since lost.
        guard heartbeat.answeredRun == run, let witness = heartbeat.witness else { return }
        // The peer has checked its mark and still votes, so that mark is no longer needed as evidence.
        if let run = heartbeat.witnessRun, marks[heartbeat.store]?.witness.isBehind(witness) ?? true {
            marks[heartbeat.store] = StoreMark(run: run, witness: witness)
            unwrittenWitnesses.insert(heartbeat.store)
        }
        guard standing == .waiting else { return }
        witnessed.insert(node)
        // This node counts toward the quorum if it is a voter.
        let voters = latestMembership.quorum.voters
        let heard = voters.count { $0 == configuration.node || witnessed.contains($0) }
        guard heard >= latestMembership.quorum.size else { return }
        standing = .voting
        if succession != nil { raiseBound() }
        askForMerges()
        noteQuorum()
    }

    private mutating func noteWitness(_ witness: StoreWitness, of store: StoreID) {
        let known = witnesses[store] ?? .none
        guard known.isBehind(witness) else { return }
        witnesses[store] = known.merged(with: witness)
        unwrittenWitnesses.insert(store)
    }

    private mutating func quarantine(_ seen: StoreWitness) {
        guard standing != .quarantined else { return }
        standing = .quarantined
        write(.quarantine)
        nextHeartbeat = nil
        effects.events.append(.quarantined(has: durableWitness, had: seen))
        refuseEverything()
        noteQuorum()
    }

    /// Abandons the active proposals and reads, because this node can no longer complete them.
    mutating func refuseEverything() {
        for key in contests.elements.map(\.key).sorted() { giveUp(key) }
        for request in reads.keys.sorted() { readDeadlinePassed(request) }
    }

    /// Periodically persists the progress seen for other stores, so that a restart loses only the most recent
    /// observations.
    mutating func writeWitnesses() {
        guard !unwrittenWitnesses.isEmpty, nextWitness.map({ $0 <= now }) ?? true else { return }
        nextWitness = now.advanced(byMicroseconds: configuration.timing.pullInterval)
        for store in unwrittenWitnesses.sorted(by: { $0.rawValue < $1.rawValue }) {
            if let witness = witnesses[store] { write(.witness(store, witness)) }
            if let mark = marks[store] { write(.mark(store, mark)) }
        }
        unwrittenWitnesses = []
    }
}
