import Paxos

/// Heartbeats and replication log pulls, which ensure that a node catches up on everything it missed.
extension Replica {
    func isReachable(_ node: NodeID) -> Bool {
        guard let peer = peers[node], peer.isLinked, let heard = peer.lastHeard else { return false }
        return now <= heard.advanced(byMicroseconds: configuration.timing.silence)
    }

    /// Whether this node lacks at most 1,000 of a peer's changes, or is the only member.
    var isNearPeer: Bool {
        guard standing == .voting else { return false }
        return configuration.membership.members.count == 1
            || peers.values.contains { $0.isLinked && $0.lastHeard != nil && !$0.isQuarantined && $0.lag <= 1_000 }
    }

    mutating func noteQuorum() {
        noteDelay()
        if !wasNearPeer { wasNearPeer = isNearPeer }
        let reachable = configuration.quorum.voters.count { $0 == configuration.node || isReachable($0) }
        let canDecide = standing == .voting && isMember && reachable >= configuration.quorum.size
        guard canDecide != isQuorumReachable else { return }
        isQuorumReachable.toggle()
        effects.events.append(isQuorumReachable ? .quorumReachable : .quorumLost)
    }

    /// Whether this node accepts client requests.
    ///
    /// The node must be a voter and be able to reach a quorum. The node must also have settled every acceptance that
    /// was undecided when it started or became a voter. A node with a full disk is exempt from settling those
    /// acceptances, because it cannot write and serves only quorum reads.
    var isOpen: Bool {
        isQuorumReachable && latestMembership.quorum.isVoter(configuration.node) && (openAtEntry.isEmpty || isFull)
    }

    /// Whether this node has what the cluster has decided, apart from the last few seconds. Local reads show
    /// only what has reached the store.
    var isCaughtUp: Bool { hasReadLogs && catchUpCommit <= durableThrough }

    /// Every decision is in the logs of a majority, so after an absence the node must read a majority's logs to their
    /// ends. From then on it hears of decisions directly, unless its link is too slow. A busy node may trail a peer's
    /// log without lacking anything, so trailing counts only once the node has found a version missing.
    private var hasReadLogs: Bool {
        for source in others where isReachable(source) {
            guard let peer = peers[source], peer.lag > 0, source == catchingUpFrom || peer.adopted > 0 else { continue }
            guard let last = peer.caughtUpAt, now <= last.advanced(byMicroseconds: configuration.timing.catchUp) else {
                return false
            }
        }
        let read = configuration.quorum.voters.count { $0 == configuration.node || keepsInformed($0) }
        return read >= configuration.quorum.size
    }

    /// Heartbeats pass a full bulk lane, but the pages that would show what this node lacks don't.
    private func keepsInformed(_ node: NodeID) -> Bool {
        guard isReachable(node), let peer = peers[node], peer.vouches else { return false }
        return peer.lag == 0 || peer.bulkProbe.lag(behind: peer.lastSentAt) <= configuration.timing.silence
    }

    mutating func sendHeartbeats() {
        // Leave out former members, of which a cluster collects any number.
        let seen = witnesses.filter { stores.values.contains($0.key) }
        for node in others {
            guard let peer = peers[node], peer.isLinked else { continue }
            var echo: Moment?
            if let sentAt = peer.lastSentAt, let heard = peer.lastHeard {
                echo = sentAt.advanced(byMicroseconds: now.microseconds - heard.microseconds)
            }
            var heartbeat = Heartbeat(
                store: configuration.store,
                round: rounds.current,
                settledThrough: settled.through,
                sentAt: now,
                echo: echo,
                run: run,
                answeredRun: peer.run,
                witness: ownWitness,
                seen: seen,
                epoch: latestMembership.epoch,
                clock: clocks.reading(at: now),
                canStore: storeTrouble == nil
            )
            heartbeat.witnessRun = heartbeat.witness.flatMap { past.run(reaching: $0) }
            heartbeat.mark = stores[node].flatMap { marks[$0] }
            heartbeat.isIndexing = isIndexing
            send(.heartbeat(heartbeat), to: node)
            // The peer reads only the times, and on a slow link the other bytes count.
            (heartbeat.seen, heartbeat.mark, heartbeat.witnessRun, heartbeat.clock) = ([:], nil, nil, nil)
            heartbeat.echo = peer.bulkProbe.sentAt
            send(.heartbeat(heartbeat), to: node, in: .bulk)
        }
    }

    /// Uses only the times, because the rest may be long out of date.
    mutating func heardInBulkLane(_ heartbeat: Heartbeat, from node: NodeID) {
        // Another run has another monotonic clock.
        guard peers[node]?.run == heartbeat.run else { return }
        peers[node]?.bulkProbe.note(sentAt: heartbeat.sentAt, echo: heartbeat.answeredRun == run ? heartbeat.echo : nil)
    }

    mutating func heard(_ heartbeat: Heartbeat, from node: NodeID) {
        guard var peer = peers[node] else { return }
        rounds.observe(heartbeat.round)
        if peer.store != heartbeat.store {
            peer.store = heartbeat.store
            peer.cursor = recoveredCursors[heartbeat.store] ?? 0
            peer.head = 0
            peer.pullSince = nil
        }
        // A quarantined store reuses log positions, so the last position that it reports is meaningless.
        if heartbeat.witness != nil { peer.head = max(peer.head, heartbeat.settledThrough) }
        if !isReachable(node) {
            peer.caughtUpAt = nil
            peer.bulkProbe.resume(at: now)
        }
        // What was lost in a stalled bulk lane is only in the logs, as after an absence.
        if peer.bulkProbe.lag(behind: heartbeat.sentAt) > configuration.timing.silence { peer.caughtUpAt = nil }
        if peer.lag == 0 { peer.caughtUpAt = now }
        peer.lastSentAt = heartbeat.sentAt
        peer.lastHeard = now
        (peer.canStore, peer.isIndexing) = (heartbeat.canStore, heartbeat.isIndexing)
        let hasLostData = heartbeat.witness == nil && !peer.isQuarantined
        peer.isQuarantined = heartbeat.witness == nil
        // Reply to a restarted peer right away. The peer cannot vote until the other nodes tell it how far its store
        // had progressed.
        let isNewRun = peer.run != heartbeat.run
        peer.run = heartbeat.run
        if isNewRun { (nextHeartbeat, peer.bulkProbe) = (nil, BulkProbe(begunAt: heartbeat.sentAt)) }
        // A timestamp echoed from before this node restarted refers to a different monotonic clock, so ignore it.
        let alive = heartbeat.answeredRun == run ? heartbeat.echo : nil
        let isIdle =
            !bulk.isBusy && settled.openCount == 0 && peer.lag == 0
            && peer.acceptedThrough == heartbeat.witness?.feedSequence
        (peer.acceptedThrough, peer.acceptedAsOf) = (heartbeat.witness?.feedSequence ?? 0, alive)
        if let echo = heartbeat.echo, echo <= now {
            peer.note(roundTrip: now.microseconds - echo.microseconds, isIdle: isIdle)
        }
        peers[node] = peer
        if let alive, alive <= now, let reading = heartbeat.clock {
            clocks.heard(reading, from: node, roundTrip: now.microseconds - alive.microseconds, at: now)
        }
        if hasLostData {
            effects.events.append(.peerQuarantined(node))
            distrustRangePromises()
        }
        noteWitnesses(heartbeat, from: node)
        tellMembership(to: node, knowing: heartbeat.epoch)
        noteQuorum()
        noteStorage()
    }

    /// Requests new replication log entries from each peer whose log is ahead of this node's cursor.
    mutating func pullFeeds() {
        guard standing != .waiting else { return }
        for node in others {
            guard let peer = peers[node], peer.isLinked, peer.lag > 0, peer.pullsAfter == nil,
                !isCatchingUp(besides: node)
            else { continue }
            if let since = peer.pullSince {
                let timeout = max(
                    configuration.timing.pullTimeout,
                    replyTime(of: node)
                )
                guard now >= since.advanced(byMicroseconds: timeout) else { continue }
                // The peer may never reply, so allow this node to catch up from a different peer.
                if catchingUpFrom == node { catchingUpFrom = nil }
            } else if let last = peer.lastPull {
                guard now >= last.advanced(byMicroseconds: configuration.timing.pullInterval) else { continue }
            }
            pull(from: node)
        }
    }

    /// Whether this node is catching up from a peer other than `node`, in which case `node` would only send the same
    /// data. A peer that has left the cluster is ignored, even if its connection is still up.
    private func isCatchingUp(besides node: NodeID) -> Bool {
        guard let source = catchingUpFrom, source != node, let peer = peers[source] else { return false }
        return peer.isLinked && peer.lag > 0 && others.contains(source)
    }

    /// Requests the next page of the replication log from each peer that this node is ready to read from. Only one page
    /// is in flight while the previous page is being written, so the disk provides backpressure.
    mutating func pullNextPages() {
        for node in others {
            guard let required = peers[node]?.pullsAfter, required <= durableThrough else { continue }
            pull(from: node)
        }
    }

    private mutating func pull(from node: NodeID) {
        guard let peer = peers[node] else { return }
        peers[node]?.pullsAfter = nil
        peers[node]?.pullSince = now
        peers[node]?.lastPull = now
        let range = FeedRange(after: peer.cursor, through: .max, withVersions: catchingUpFrom == node)
        send(.feedPull(range), to: node)
    }

    mutating func serveFeed(_ range: FeedRange, to node: NodeID) {
        // A quarantined store reuses log positions from before its data loss, or from the store it was copied from.
        // Serving those positions would make the reader's cursor skip entries.
        guard standing != .quarantined else { return }
        let bounded = FeedRange(
            after: range.after,
            through: min(range.through, settled.through),
            withVersions: range.withVersions
        )
        let base = leastRoundTrip(to: node)
        let limit = peers[node]?.pages.limit(for: bounded, at: now, base: base) ?? 1
        let request = Effects.FeedRequest(from: node, range: bounded, merge: nil, limit: limit)
        // A log entry can be known to be chosen before it is written to disk. Wait for the write, so that the peer
        // reading the log does not skip the entry.
        if commit <= durableThrough { effects.feedRequests.append(request) } else { hold(back: .feed(request)) }
    }

    /// Applies a page of a peer's replication log. Every entry in the page is chosen.
    mutating func takeFeed(
        _ store: StoreID,
        after: UInt64,
        _ entries: [FeedEntry],
        next: UInt64,
        head: UInt64,
        from node: NodeID
    ) {
        guard var peer = peers[node], peer.store == store else { return }
        // Ignore delayed and duplicate pages, which must not move the cursor backward. Also ignore a page that starts
        // after the cursor. Such a page was requested before a crash that lost earlier pages, so applying it would
        // leave a gap.
        guard peer.pullSince != nil, after <= peer.cursor, next >= peer.cursor else { return }
        peer.pullSince = nil
        let missing = compare(entries)
        let hadVersions = entries.allSatisfy { $0.version != nil }
        if missing > 0, !hadVersions {
            guard !isCatchingUp(besides: node) else {
                peers[node] = peer
                return
            }
            // Request the same page again, this time including each entry's version. The cursor advances only when all
            // entries up to the new position have been applied.
            if catchingUpFrom != node { effects.events.append(.catchingUp(from: node, behind: head - peer.cursor)) }
            catchingUpFrom = node
            peers[node] = peer
            return pull(from: node)
        }
        peer.adopted += UInt64(missing)
        let hasMoved = next > peer.cursor
        peer.cursor = next
        peer.head = max(peer.head, head)
        if hasMoved { write(.cursor(store, next)) }
        // If the page did not advance the cursor, the next log entry is not on the peer's disk yet. A later request
        // will fetch that entry.
        if next < head, hasMoved { peer.pullsAfter = peer.pageCommit }
        peer.pageCommit = commit
        if !hasReadLogs { catchUpCommit = commit }
        if next >= head {
            if catchingUpFrom == node {
                effects.events.append(.caughtUp(from: node, adopted: peer.adopted))
                catchingUpFrom = nil
            }
            peer.adopted = 0
            peer.caughtUpAt = now
        }
        peers[node] = peer
        pullNextPages()
    }

    /// Whether this node knows, without a store lookup, that it durably holds this entry or a later one (I19).
    package mutating func passesOver(_ entry: FeedEntry) -> Bool { settledRanges.contains(entry.key, entry.ballot) }

    /// Compares a peer's log entries with this node's registers. Entries that this node already holds are marked as
    /// chosen, and missing entries are adopted if they include their versions.
    ///
    /// - Returns: The number of entries that were missing.
    private mutating func compare(_ entries: [FeedEntry]) -> Int {
        // Collect the entries that cannot be confirmed from memory, and look them up in a single batch.
        var doubtful: [FeedEntry] = []
        for entry in entries where !passesOver(entry) {
            if let held = rememberedBallot(entry.key), held >= entry.ballot {
                markChosen(entry.key, entry.ballot)
            } else {
                doubtful.append(entry)
            }
        }
        guard !doubtful.isEmpty else { return 0 }
        var missing = 0
        for (entry, row) in zip(doubtful, reader.registers(doubtful.map { $0.key })) {
            // A register's in-memory state overrides its stored row. This loop can itself load a register into memory,
            // if the page lists the same register twice.
            let living = live.with(entry.key) { $0.acceptor.accepted?.ballot ?? .zero }
            guard living ?? row?.accepted.ballot ?? .zero < entry.ballot else {
                markChosen(entry.key, entry.ballot)
                continue
            }
            missing += 1
            guard let version = entry.version else { continue }
            let before = living == nil ? LiveRegister(stored: row, floor: floor(of: entry.key)) : register(entry.key)
            adopt(entry.key, Accepted(ballot: entry.ballot, version: version), over: before)
        }
        return missing
    }
}
