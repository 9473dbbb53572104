import Paxos

/// Heartbeats, and pulling the neighbours' feeds: what makes sure that a node that was away gets everything.
extension Replica {
    func isReachable(_ node: NodeID) -> Bool {
        guard let peer = peers[node], peer.isLinked, let heard = peer.lastHeard else { return false }
        return now <= heard.advanced(byMicroseconds: configuration.timing.silence)
    }

    mutating func noteQuorum() {
        let reachable = configuration.quorum.voters.count { $0 == configuration.node || isReachable($0) }
        let canDecide = standing == .voting && isMember && reachable >= configuration.quorum.size
        guard canDecide != isQuorumReachable else { return }
        isQuorumReachable.toggle()
        effects.events.append(isQuorumReachable ? .quorumReachable : .quorumLost)
    }

    /// Whether clients' requests are taken: by voters that know what was decided before they started or became one. One whose
    /// disk is full can't find that out, and need not: it takes reads alone, and a quorum answers those.
    var isOpen: Bool {
        isQuorumReachable && latestMembership.quorum.isVoter(configuration.node) && (openAtEntry.isEmpty || isFull)
    }

    mutating func sendHeartbeats() {
        for node in others {
            guard let peer = peers[node], peer.isLinked else { continue }
            var echo: Moment?
            if let sentAt = peer.lastSentAt, let heard = peer.lastHeard {
                echo = sentAt.advanced(byMicroseconds: now.microseconds - heard.microseconds)
            }
            let heartbeat = Heartbeat(
                store: configuration.store,
                round: rounds.current,
                settledThrough: settled.through,
                sentAt: now,
                echo: echo,
                run: run,
                answeredRun: peer.run,
                witness: ownWitness,
                seen: witnesses,
                epoch: latestMembership.epoch,
                clock: clocks.reading(at: now),
                canStore: storeTrouble == nil
            )
            send(.heartbeat(heartbeat), to: node)
        }
    }

    mutating func heard(_ heartbeat: Heartbeat, from node: NodeID) {
        guard var peer = peers[node] else { return }
        rounds.observe(heartbeat.round)
        if peer.store != heartbeat.store {
            peer.store = heartbeat.store
            peer.cursor = recoveredCursors[heartbeat.store] ?? 0
            peer.head = 0
            peer.pullSince = nil
            peer.runs = RunWatch()
        }
        // Positions of a store in quarantine are given out anew, so they say nothing of its feed.
        if heartbeat.witness != nil { peer.head = max(peer.head, heartbeat.settledThrough) }
        peer.lastSentAt = heartbeat.sentAt
        peer.lastHeard = now
        peer.canStore = heartbeat.canStore
        // A node that starts is told at once what was seen of its store: it votes no sooner.
        let isNewRun = peer.run != heartbeat.run
        peer.run = heartbeat.run
        if isNewRun { nextHeartbeat = nil }
        // An echo of what an earlier run of this node sent is by another clock.
        let alive = heartbeat.answeredRun == run ? heartbeat.echo : nil
        if peer.runs.heard(heartbeat.run, alive: alive, at: now) {
            effects.events.append(.runsTwice(node, store: heartbeat.store))
        }
        if let echo = heartbeat.echo, echo <= now {
            peer.roundTripMicroseconds = now.microseconds - echo.microseconds
        }
        peers[node] = peer
        if let alive, alive <= now {
            clocks.heard(heartbeat.clock, from: node, roundTrip: now.microseconds - alive.microseconds, at: now)
        }
        noteWitnesses(heartbeat, from: node)
        tellMembership(to: node, knowing: heartbeat.epoch)
        noteQuorum()
        noteStorage()
    }

    /// Asks each neighbour for what came into its feed.
    mutating func pullFeeds() {
        guard standing != .waiting else { return }
        for node in others {
            guard let peer = peers[node], peer.isLinked, peer.lag > 0, peer.pullsAfter == nil,
                !isCatchingUp(besides: node)
            else { continue }
            if let since = peer.pullSince {
                guard now >= since.advanced(byMicroseconds: configuration.timing.pullTimeout) else { continue }
                // It may be silent for good: nobody waits for it any more.
                if catchingUpFrom == node { catchingUpFrom = nil }
            } else if let last = peer.lastPull {
                guard now >= last.advanced(byMicroseconds: configuration.timing.pullInterval) else { continue }
            }
            pull(from: node)
        }
    }

    /// Whether another neighbour brings what this node lacks just now. The others would bring the same once more. One that has
    /// left the cluster is asked for nothing more, though its link may still be up.
    private func isCatchingUp(besides node: NodeID) -> Bool {
        guard let source = catchingUpFrom, source != node, let peer = peers[source] else { return false }
        return peer.isLinked && peer.lag > 0 && others.contains(source)
    }

    /// Asks for the pages whose turn it is: one is on its way while the one before is written, and no more, so that the disk
    /// sets the pace.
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
        // A reader's cursor would pass over what the store's positions stood for before, or in its original.
        guard standing != .quarantined else { return }
        let bounded = FeedRange(
            after: range.after,
            through: min(range.through, settled.through),
            withVersions: range.withVersions
        )
        let request = Effects.FeedRequest(from: node, range: bounded, merge: nil)
        // A position can be settled before its row is in the store; a page without it would lose it for the reader.
        if commit <= durableThrough { effects.feedRequests.append(request) } else { hold(back: .feed(request)) }
    }

    /// A page of a neighbour's feed: everything in it is chosen.
    mutating func takeFeed(
        _ store: StoreID,
        after: UInt64,
        _ entries: [FeedEntry],
        next: UInt64,
        head: UInt64,
        from node: NodeID
    ) {
        guard var peer = peers[node], peer.store == store else { return }
        // A late or doubled page says nothing new, and must not set the cursor back. And one that was asked for before a
        // crash may begin after pages that the crash has taken: the cursor would pass over them.
        guard peer.pullSince != nil, after <= peer.cursor, next >= peer.cursor else { return }
        peer.pullSince = nil
        let missing = compare(entries)
        let hadVersions = entries.allSatisfy { $0.version != nil }
        if missing > 0, !hadVersions {
            guard !isCatchingUp(besides: node) else {
                peers[node] = peer
                return
            }
            // The same page again, with its versions; the cursor stays until everything up to it is here.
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
        // A page that ends where it began stands before a row that is not on that node's disk yet: ask later.
        if next < head, hasMoved { peer.pullsAfter = peer.pageCommit }
        peer.pageCommit = commit
        if next >= head {
            if catchingUpFrom == node {
                effects.events.append(.caughtUp(from: node, adopted: peer.adopted))
                catchingUpFrom = nil
            }
            peer.adopted = 0
        }
        peers[node] = peer
        pullNextPages()
    }

    /// Whether this node knows without a look at its disk that it has a change for good (I19).
    package mutating func passesOver(_ entry: FeedEntry) -> Bool { settledRanges.contains(entry.key, entry.ballot) }

    /// Takes from a neighbour's feed what this node lacks, where the versions are there; the rest is known to be chosen now.
    ///
    /// - Returns: How many of the changes it lacked.
    private mutating func compare(_ entries: [FeedEntry]) -> Int {
        // One look at the disk for all that this node does not remember to hold.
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
            // The row of a living register is not all there is, and a page that names one twice has brought it to life.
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
