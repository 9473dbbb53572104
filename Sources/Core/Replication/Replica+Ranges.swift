import Paxos

/// Range promises, which run phase 1 for all registers in a range at once. Each register's first version then takes one
/// round trip and one fsync.
///
/// PREPARE-RANGE(r, b) is equivalent to PREPARE(k, b) for every register k in r. PROMISE-RANGE stands for a PROMISE
/// from every register in the range, except the registers that are already in use. Each register therefore sees a valid
/// run of the single-register protocol. Comments cite rules R1 to R6 of `docs/internals/PROTOCOL.md` where they are
/// enforced.
extension Replica {
    // MARK: - Acceptor

    /// Returns the minimum promise for a register: the higher of the node's floor and its range's promise (R1).
    mutating func floor(of key: RegisterKey) -> Ballot { rangeView(of: key).floor }

    /// Returns a register's minimum promise (its floor) and whether the register may have a row in the store.
    ///
    /// A promised range tracks which of its registers have rows, which saves a store lookup for almost every
    /// allocation.
    mutating func rangeView(of key: RegisterKey) -> (floor: Ballot, mayHaveRow: Bool) {
        let floor = floor
        guard !rangePromises.isEmpty, let place = key.place else { return (floor, true) }
        return rangePromises.with(place.range.prefix) { (max(floor, $0.ballot), $0.rows.contains(place.index)) }
            ?? (floor, true)
    }

    /// Updates the range's bitmap of registers that have stored rows when a register's row is about to be written.
    mutating func noteRow(of key: RegisterKey) {
        guard !rangePromises.isEmpty || !rangeScans.isEmpty, let place = key.place else { return }
        rangePromises.with(place.range.prefix) { $0.rows.insert(place.index) }
        if !rangeScans.isEmpty { rangeScans[place.range.prefix]?.rows.insert(place.index) }
    }

    mutating func prepareRange(_ range: RegisterRange, _ ballot: Ballot, from node: NodeID) {
        guard isProposable(ballot) else { return }
        rounds.observe(ballot.round)
        let promised = max(floor, rangePromises[range.prefix]?.ballot ?? .zero)
        guard ballot >= promised else { return send(.refusedRange(range, ballot, seen: promised), to: node) }
        cover(ballot.round)
        // R2: the promise excludes registers that have an acceptance or a higher promise. Rows that are not durable yet
        // are found in `live`.
        var (rows, touched) = (RangeMap(), RangeMap())
        live.forEach(in: range) { place, register in
            if register.acceptor.accepted != nil { rows.insert(place) }
            if register.acceptor.promised > ballot { touched.insert(place) }
        }
        guard let stored = knownRows(of: range) else { return wait(forScanOf: range, having: rows, ballot, from: node) }
        rows.formUnion(stored)
        touched.formUnion(rows)
        let isNew = !rangePromises.contains(range.prefix)
        rangePromises[range.prefix] = RangePromise(ballot: ballot, rows: rows)
        if isNew { remember(promiseOf: range) }
        send(.promiseRange(range, ballot, touched: touched), to: node, after: commitCovering(ballot.round))
    }

    private mutating func knownRows(of range: RegisterRange) -> RangeMap? {
        if let rows = rangePromises.with(range.prefix, { $0.rows }) { return rows }
        guard let scan = rangeScans[range.prefix] else { return reader.touched(in: range) }
        return scan.isDone ? scan.rows : nil
    }

    /// Promises nothing until the scan is done, so the request has the effect of one that arrives later.
    private mutating func wait(
        forScanOf range: RegisterRange,
        having rows: RangeMap,
        _ ballot: Ballot,
        from node: NodeID
    ) {
        if rangeScans[range.prefix] == nil {
            guard rangeScans.count < RangeScan.limit else { return }
            rangeScans[range.prefix] = RangeScan(rows: rows)
            effects.rangeScans.append(range)
        }
        guard rangeScans[range.prefix]?.requests.contains(where: { $0.node == node && $0.ballot >= ballot }) == false
        else { return }
        rangeScans[range.prefix]?.requests.removeAll { $0.node == node }
        rangeScans[range.prefix]?.requests.append((ballot, node))
    }

    mutating func scanned(_ range: RegisterRange, _ stored: RangeMap) {
        rangeScans[range.prefix]?.rows.formUnion(stored)
        rangeScans[range.prefix]?.isDone = true
        // The epoch, the disk and the promises may have changed meanwhile, so each request passes every check again.
        for (ballot, node) in rangeScans[range.prefix]?.requests ?? [] {
            receive(.prepareRange(range, ballot), from: node)
        }
        rangeScans[range.prefix] = nil
    }

    /// Limits the number of range promises in memory. Evicting a range promise raises the node's minimum promise (the
    /// floor), so promises never decrease (R5).
    private mutating func remember(promiseOf range: RegisterRange) {
        rangeOrder.append(range)
        while rangeOrder.count > configuration.limits.ranges, let oldest = rangeOrder.popFirst() {
            guard let promise = rangePromises[oldest.prefix] else { continue }
            rangePromises[oldest.prefix] = nil
            floor = max(floor, promise.ballot)
        }
    }

    // MARK: - Proposer

    /// Starts a register's first attempt under its range's promise, or makes the attempt wait for that promise.
    ///
    /// - Returns: Whether the request was started or is waiting. If `false`, the request must run both Paxos phases on
    ///   its own.
    mutating func startInRange(_ key: RegisterKey, _ deadline: Moment) -> Bool {
        guard let place = key.place, let request = contests.with(key, { $0.isUntried ? $0.current : nil }) ?? nil
        else { return false }
        // The content is computed lazily, because a request that has to wait for the range promise does not need its
        // content yet.
        var content: [UInt8]?
        let way = rights.way(of: key, at: place, now: now) {
            configuration.limits.takesUnusedRanges && !rangePromises.contains(place.range.prefix)
                && reader.touched(in: place.range) != nil
        } isFirst: {
            content = request.change.next(nil)
            return content != nil
        }
        switch way {
        case .alone:
            return false
        case .wait, .ask:
            // The timeout of the range request already limits this wait. Set a separate timer only if the request's
            // deadline can come first, because one timer per number would stay in the queue for up to 30 seconds.
            if deadline <= now.advanced(byMicroseconds: longestAttempt) {
                timers.set(.deadline(key, request: request.id), at: deadline)
            }
            if way == .ask { ask(for: place.range, first: key) }
            return true
        case .use(let ballot):
            guard let content else { return false }
            let hash = configuration.hash(1, .none, content)
            let version = Version(number: 1, base: .none, content: content, hash: hash)
            timers.set(.attempt(key, ballot), at: attemptEnd(deadline))
            let action = contests.with(key) {
                $0.current.attempts += 1
                return $0.proposer.start(prepared: ballot, first: version)
            }
            if let action { carryOut(action, key) }
            return true
        }
    }

    private mutating func ask(for range: RegisterRange, first key: RegisterKey) {
        let ballot = nextBallot()
        rights.asked(range, ballot, first: key)
        timers.set(.range(range, ballot), at: now.advanced(byMicroseconds: attemptTime))
        // Single requests in the range wait for this promise too, even if a batch asked for it.
        broadcast(.prepareRange(range, ballot), in: .urgent, after: commitCovering(ballot.round))
        // The range's ballot preempts this node's own attempts, which would then wait for a rival that doesn't exist.
        var preempted: [RegisterKey] = []
        contests.forEach(in: range) { place, contest in
            if case .preparing = contest.proposer.phase, contest.lost == nil, contest.passing == nil {
                preempted.append(range.key(at: place))
            }
        }
        for key in preempted { startAttempt(key) }
    }

    mutating func promisedRange(_ range: RegisterRange, _ ballot: Ballot, _ touched: RangeMap, by node: NodeID) {
        startWaiting(rights.promised(range, ballot, touched: touched, by: node))
    }

    mutating func refusedRange(_ range: RegisterRange, _ ballot: Ballot, seen: Ballot) {
        rounds.observe(seen.round)
        loseRange(range, ballot)
    }

    /// Abandons a range request if a quorum did not reply in time.
    mutating func rangeTimedOut(_ range: RegisterRange, _ ballot: Ballot) {
        guard rights.isAsking(range, ballot) else { return }
        loseRange(range, ballot)
    }

    /// Gives up this node's promise for a range. A NACK for a single register is enough to lose the promise, because
    /// the NACK shows that another node is active in the range.
    mutating func loseRange(_ range: RegisterRange, _ ballot: Ballot) {
        let until = now.advanced(byMicroseconds: configuration.timing.rangePause)
        startWaiting(rights.lost(range, ballot, until: until))
    }

    mutating func startWaiting(_ keys: [RegisterKey]) {
        for key in keys where contests.with(key, { $0.proposer.ballot == nil }) ?? false { startAttempt(key) }
    }
}
