import Paxos

/// Prefix promises: phase 1 for all registers of a range at once, so that the first version of each of them takes one round
/// trip and one flush.
///
/// PREPARE-RANGE(r, b) is PREPARE(k, b) for every register k of r in one message, and PROMISE-RANGE is their answers but for
/// those registers that were touched before; each register sees a legal run of its own protocol. Rules R1 to R6 of
/// `docs/PROTOCOL.md` are named where they are kept.
extension Replica {
    // MARK: - The acceptor's side

    /// The ballot that a register counts as promised at, whatever its own state says (R1).
    mutating func floor(of key: RegisterKey) -> Ballot { rangeView(of: key).floor }

    /// Its floor, and whether it may have a row in the store. Where a range is promised, it is known without a look which
    /// registers of it have none: nearly all that somebody is about to allocate.
    mutating func rangeView(of key: RegisterKey) -> (floor: Ballot, mayHaveRow: Bool) {
        let floor = floor
        guard !rangePromises.isEmpty, let place = key.place else { return (floor, true) }
        return rangePromises.with(place.range.prefix) { (max(floor, $0.ballot), $0.rows.contains(place.index)) }
            ?? (floor, true)
    }

    /// A row is about to be written.
    mutating func noteRow(of key: RegisterKey) {
        guard !rangePromises.isEmpty, let place = key.place else { return }
        rangePromises.with(place.range.prefix) { $0.rows.insert(place.index) }
    }

    mutating func prepareRange(_ range: RegisterRange, _ ballot: Ballot, from node: NodeID) {
        guard isProposable(ballot) else { return }
        rounds.observe(ballot.round)
        let promised = max(floor, rangePromises[range.prefix]?.ballot ?? .zero)
        guard ballot >= promised else { return send(.refusedRange(range, ballot, seen: promised), to: node) }
        cover(ballot.round)
        // R2: what was touched, or promised to somebody further on, is not part of the promise. A row that is not durable
        // yet is one of a living register.
        var rows = reader.touched(in: range)
        var promisedFurther = RangeMap()
        live.forEach(in: range) { place, register in
            if register.acceptor.accepted != nil { rows.insert(place) }
            if register.acceptor.promised > ballot { promisedFurther.insert(place) }
        }
        var touched = rows
        touched.formUnion(promisedFurther)
        let isNew = !rangePromises.contains(range.prefix)
        rangePromises[range.prefix] = RangePromise(ballot: ballot, rows: rows)
        if isNew { remember(promiseOf: range) }
        send(.promiseRange(range, ballot, touched: touched), to: node, after: commitCovering(ballot.round))
    }

    /// Keeps their number bounded as that of the promises of single registers: R5, they only rise.
    private mutating func remember(promiseOf range: RegisterRange) {
        rangeOrder.append(range)
        while rangeOrder.count > configuration.limits.ranges, let oldest = rangeOrder.popFirst() {
            guard let promise = rangePromises[oldest.prefix] else { continue }
            rangePromises[oldest.prefix] = nil
            floor = max(floor, promise.ballot)
        }
    }

    // MARK: - The proposer's side

    /// Starts a register's first attempt under the right for its range, or has it wait for one.
    ///
    /// - Returns: Whether it did; otherwise the register takes its own two phases.
    mutating func startInRange(_ key: RegisterKey, _ deadline: Moment) -> Bool {
        guard let place = key.place, let request = contests.with(key, { $0.isUntried ? $0.current : nil }) ?? nil
        else { return false }
        // Who waits for the range makes the content when it is there.
        var content: [UInt8]?
        let way = rights.way(of: key, at: place, now: now) {
            content = request.change.next(nil)
            return content != nil
        }
        switch way {
        case .alone:
            return false
        case .wait, .ask:
            // Waiting ends with the range's own timer. One more for each number would be kept for half a minute.
            if attemptEnd(deadline) == deadline { timers.set(.deadline(key, request: request.id), at: deadline) }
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
        timers.set(.range(range, ballot), at: now.advanced(byMicroseconds: configuration.timing.attempt))
        broadcast(.prepareRange(range, ballot), after: commitCovering(ballot.round))
    }

    mutating func promisedRange(_ range: RegisterRange, _ ballot: Ballot, _ touched: RangeMap, by node: NodeID) {
        startWaiting(rights.promised(range, ballot, touched: touched, by: node))
    }

    mutating func refusedRange(_ range: RegisterRange, _ ballot: Ballot, seen: Ballot) {
        rounds.observe(seen.round)
        loseRange(range, ballot)
    }

    /// No quorum answered in time.
    mutating func rangeTimedOut(_ range: RegisterRange, _ ballot: Ballot) {
        guard rights.isAsking(range, ballot) else { return }
        loseRange(range, ballot)
    }

    /// Also when a single register of it was refused: somebody else works there.
    mutating func loseRange(_ range: RegisterRange, _ ballot: Ballot) {
        let until = now.advanced(byMicroseconds: configuration.timing.rangePause)
        startWaiting(rights.lost(range, ballot, until: until))
    }

    private mutating func startWaiting(_ keys: [RegisterKey]) {
        for key in keys where contests.with(key, { $0.proposer.ballot == nil }) ?? false { startAttempt(key) }
    }
}
