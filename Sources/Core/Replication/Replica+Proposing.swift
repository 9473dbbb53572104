import Paxos

/// The proposer's side: clients' requests, one at a time for each register.
extension Replica {
    mutating func propose(_ request: Contest.Request, _ key: RegisterKey) {
        requestCount += 1
        if let refusing { return end(request.id, .refused(refusing)) }
        guard isOpen else { return end(request.id, .refused(whyNoQuorum)) }
        guard !lacksStorage else { return end(request.id, .refused(.noStorage)) }
        enter(request, key)
    }

    /// Starts a request, or lets it wait for the one before it.
    mutating func enter(_ request: Contest.Request, _ key: RegisterKey) {
        guard requestCount <= configuration.limits.requests else {
            return end(request.id, request.givenUp(.overloaded))
        }
        if !contests.contains(key) {
            contests[key] = Contest(quorum: configuration.quorum, request: request)
            startAttempt(key)
        } else if contests[key]?.waiting.count ?? 0 < configuration.limits.requestsPerRegister {
            timers.set(.deadline(key, request: request.id), at: request.deadline)
            contests[key]?.waiting.append(request)
        } else {
            end(request.id, request.givenUp(.overloaded))
        }
    }

    mutating func startAttempt(_ key: RegisterKey) {
        guard let (request, deadline) = contests.with(key, { ($0.current.id, $0.current.deadline) }) else { return }
        guard standing != .quarantined, isMember, now < deadline else { return giveUp(key) }
        comeToTurn(key)
        guard succession == nil else {
            // Nobody votes in this epoch any more; the attempt comes in the next one, unless that takes too long. Late
            // answers to the attempt before, which may have been another request's, count for nothing.
            contests[key]?.proposer = Proposer(quorum: configuration.quorum)
            contests[key]?.lost = nil
            return timers.set(.deadline(key, request: request), at: deadline)
        }
        let isContested = !lines.isEmpty && lines[key] != nil
        if isContested, startReading(key) || letsPass(key) { return }
        if let hint = latestBallot(key) {
            if isOwn(hint), startOnOwn(key, deadline) { return }
        } else if startInRange(key, deadline) {
            return
        }
        if !isContested, startReading(key) { return }
        let ballot = nextBallot()
        contests.with(key) {
            $0.current.attempts += 1
            $0.proposer.start(ballot)
        }
        timers.set(.attempt(key, ballot), at: attemptEnd(deadline))
        broadcast(.prepare(key, ballot), after: commitCovering(ballot.round))
    }

    /// Starts a request on the version that this node had chosen itself, under the next step of its ballot: the quorum that
    /// accepted the one has promised the other, so that one round trip and one flush do.
    ///
    /// There is no right to be kept or lost: the own acceptor says it all. It holds the version, knows that it is chosen,
    /// and has promised nothing since; so this step of the ballot was not used before, not even by an attempt that failed,
    /// for this acceptor would have taken or refused that in the same moment. After a restart the floor is above it. An
    /// acceptor without room on its disk takes nothing, so it could not tell a second use.
    ///
    /// Numbers only: a closing counts on a later round in each confirmation (docs/decisions/0006-closing.md).
    ///
    /// - Returns: Whether it did. Not if the change leaves the version as it is: another node may have changed it since.
    private mutating func startOnOwn(_ key: RegisterKey, _ deadline: Moment) -> Bool {
        guard votes, !isFull, key.isNumber, let contest = contests[key], contest.isUntried else { return false }
        let register = register(key)
        guard !register.isUnsettled, let own = register.acceptor.accepted, isOwn(own.ballot),
            register.acceptor.promised == own.ballot, let ballot = own.ballot.next,
            let version = Replica.successor(of: own.version, contest.current, configuration.hash)
        else { return false }
        contests[key]?.current.attempts += 1
        timers.set(.attempt(key, ballot), at: attemptEnd(deadline))
        if let action = contests[key]?.proposer.start(on: own, version) { carryOut(action, key) }
        return true
    }

    /// Answers a request by a read, if the version that is settled here leaves it nothing to write: most of all a claim of a
    /// number that somebody has. So it takes no promise from whoever changes the number, and duels with nobody.
    ///
    /// - Returns: Whether it did. Agreement of a quorum on a ballot is all that "taken" ever rests on (rule 9).
    private mutating func startReading(_ key: RegisterKey) -> Bool {
        guard let current = contests[key]?.current, !current.wasRead, current.id != Replica.ownRequest else {
            return false
        }
        let register = register(key)
        guard !register.isUnsettled, let known = register.acceptor.accepted, !Replica.writes(current, on: known.version)
        else { return false }
        // The next request for the register begins afresh; answers to a lost attempt of this one are not for it.
        contests[key]?.proposer = Proposer(quorum: configuration.quorum)
        contests[key]?.lost = nil
        ask(current, key)
        turnToNext(key)
        return true
    }

    /// The ballot of the newest version of this register that this node has seen, as far as it knows without a look at the disk.
    private mutating func latestBallot(_ key: RegisterKey) -> Ballot? {
        recent[key] ?? live.with(key) { $0.acceptor.accepted?.ballot } ?? nil
    }

    private func isOwn(_ ballot: Ballot) -> Bool {
        ballot.node == configuration.node.rawValue && ballot.epoch == configuration.epoch
    }

    /// Whether a request has something to write after this version.
    static func writes(_ request: Contest.Request, on base: Version?) -> Bool {
        !isForgotten(request, by: base) && request.change.next(base) != nil
    }

    /// What a request makes of a version, if anything.
    static func successor(
        of base: Version?,
        _ request: Contest.Request,
        _ hash: (UInt64, ValueHash, [UInt8]) -> ValueHash
    ) -> Version? {
        guard !isForgotten(request, by: base), let content = request.change.next(base) else { return nil }
        let number = (base?.number ?? 0) + 1
        let baseHash = base?.hash ?? .none
        return Version(number: number, base: baseHash, content: content, hash: hash(number, baseHash, content))
    }

    /// An attempt's timer is its request's deadline as well, so that a request that ends at once has set one timer only.
    func attemptEnd(_ deadline: Moment) -> Moment {
        min(now.advanced(byMicroseconds: configuration.timing.attempt), deadline)
    }

    mutating func nextBallot() -> Ballot {
        let round = rounds.next()
        cover(round)
        return Ballot(epoch: configuration.epoch, round: round, node: configuration.node)
    }

    // MARK: - Answers

    mutating func promised(_ key: RegisterKey, _ ballot: Ballot, _ accepted: Accepted?, by node: NodeID) {
        guard let (request, found) = contests.with(key, { ($0.current, $0.proposer.found) }) else { return }
        let hash = configuration.hash
        let known = isOld(found) || isOld(accepted) ? settledBallot(key) : nil
        let action = contests.with(key) {
            $0.proposer.promised(by: node, ballot, accepted: accepted, known: known) { base in
                Replica.successor(of: base, request, hash)
            }
        }
        carryOut(action ?? .wait, key)
    }

    /// Whether it may have been taken over from an earlier epoch, without a vote.
    func isOld(_ accepted: Accepted?) -> Bool {
        guard let accepted else { return false }
        return accepted.ballot.epoch < configuration.epoch
    }

    /// The ballot that this node holds and knows to be chosen.
    mutating func settledBallot(_ key: RegisterKey) -> Ballot? {
        let register = register(key)
        return register.isUnsettled ? nil : register.acceptor.accepted?.ballot
    }

    mutating func voted(_ key: RegisterKey, _ ballot: Ballot, by node: NodeID) {
        guard let (votes, action) = contests.with(key, { ($0.proposer.votes, $0.proposer.accepted(by: node, ballot)) })
        else { return }
        if case .chosen = action {
            quickest = votes
            quickest?.insert(node)
        }
        carryOut(action, key)
    }

    mutating func refused(_ key: RegisterKey, _ ballot: Ballot, seen: Ballot, by node: NodeID) {
        // Who has lost more often bids higher the next time, so that nobody loses for ever.
        rounds.observe(seen.round + UInt64(contests[key]?.current.attempts ?? 0))
        if let place = key.place { loseRange(place.range, ballot) }
        carryOut(contests[key]?.proposer.refused(by: node, ballot, seen: seen) ?? .wait, key)
    }

    mutating func carryOut(_ action: Proposer.Action, _ key: RegisterKey) {
        switch action {
        case .wait:
            break
        case .accept(let ballot, let version):
            noteSending(key, version)
            let message = PeerMessage.accept(key, Accepted(ballot: ballot, version: version))
            if isRoutine(key, version) { broadcastToQuickestFirst(message) } else { broadcast(message) }
        case .chosen(let accepted):
            comeToTurn(key)
            announce(key, accepted)
            finish(key, .chosen(accepted))
        case .settled(let accepted):
            comeToTurn(key)
            announce(key, accepted)
            startAttempt(key)
        case .unchanged(let accepted):
            comeToTurn(key)
            if let accepted { markChosen(key, accepted.ballot) }
            guard let request = contests[key]?.current else { break }
            let isForgotten = Replica.isForgotten(request, by: accepted?.version)
            finish(key, isForgotten ? .unknown : .unchanged(accepted))
        case .lost(let seen):
            yield(key, to: seen)
        case .violated(let violation):
            violate(violation)
        }
    }

    /// Remembers that a client's own version is on its way: from now on the request may take effect.
    private mutating func noteSending(_ key: RegisterKey, _ version: Version) {
        contests.with(key) { contest in
            guard case .accepting(let state) = contest.proposer.phase, !state.isSettling else { return }
            if contest.current.firstSent == nil { contest.current.firstSent = version.number }
        }
    }

    /// Whether the register has moved on so far that it can't tell any more if this request took effect.
    static func isForgotten(_ request: Contest.Request, by base: Version?) -> Bool {
        guard let firstSent = request.firstSent, let remembered = request.change.remembered else { return false }
        return (base?.number ?? 0) >= firstSent + remembered
    }

    /// Whether it does no harm that others hear of a version some milliseconds later. Commands depend on other registers than
    /// numbers, switches on changes of a number, and who stands in a line waits for just that word.
    private func isRoutine(_ key: RegisterKey, _ version: Version) -> Bool {
        key.isNumber && version.number == 1 && lines.isEmpty
    }

    private mutating func announce(_ key: RegisterKey, _ accepted: Accepted) {
        let canWait = isRoutine(key, accepted.version)
        markChosen(key, accepted.ballot)
        for node in others { send(.chosen(key, accepted.ballot), to: node, canWait: canWait) }
    }

    /// Ends the present request of a register without a result.
    mutating func giveUp(_ key: RegisterKey) {
        guard let contest = contests[key] else { return }
        finish(key, contest.current.givenUp(whyNoQuorum))
    }

    var whyNoQuorum: Outcome.Refusal { standing == .quarantined ? .quarantined : .noQuorum }

    /// Ends the present request and turns to the next one for this register.
    private mutating func finish(_ key: RegisterKey, _ outcome: Outcome) {
        guard let request = contests.with(key, { $0.current.id }) else { return }
        end(request, outcome)
        givePlaceUp(key)
        turnToNext(key)
    }

    private mutating func turnToNext(_ key: RegisterKey) {
        guard let next = contests.with(key, { $0.waiting.popFirst() }) ?? nil else { return contests.remove(key) }
        contests[key]?.current = next
        startAttempt(key)
    }

    // MARK: - Time

    /// Makes another attempt, if that one is still the present one.
    mutating func retry(_ key: RegisterKey, after ballot: Ballot) {
        guard contests.with(key, { $0.proposer.ballot == ballot }) ?? false else { return }
        startAttempt(key)
    }

    /// The longest pause grows to a second: seven nodes that duel over a slow network need that much to miss each other.
    private static let doublings = 9

    /// Lets another node's attempt win instead of outbidding it: the next attempt comes when that one is known to be chosen
    /// (`winnerIsKnown`), or after a while, should its node have died or have nothing to write.
    private mutating func yield(_ key: RegisterKey, to seen: Ballot) {
        guard let contest = contests[key], let ballot = contest.proposer.ballot, contest.lost != ballot else { return }
        contests[key]?.lost = ballot
        takePlace(key, ballot)
        let longest = configuration.timing.backoff << UInt64(min(contest.current.attempts - 1, Replica.doublings))
        let pause = UInt64.random(in: 0...longest, using: &random) + patience
        let due = min(now.advanced(byMicroseconds: pause), contest.current.deadline)
        timers.set(.attempt(key, ballot), at: due)
    }

    /// What stood in the way of a lost attempt is decided now.
    mutating func winnerIsKnown(_ key: RegisterKey) {
        guard let (passing, lost) = contests.with(key, { ($0.passing, $0.lost) }) else { return }
        guard passing == nil else { return startAttempt(key) }
        if let lost { retry(key, after: lost) }
    }

    mutating func deadlinePassed(_ key: RegisterKey, _ request: UInt64) {
        guard let contest = contests[key] else { return }
        if contest.current.id == request {
            giveUp(key)
        } else {
            var kept = FIFO<Contest.Request>()
            for index in 0..<contest.waiting.count {
                let waiting = contest.waiting[index]
                if waiting.id == request { end(request, waiting.givenUp(.noQuorum)) } else { kept.append(waiting) }
            }
            contests[key]?.waiting = kept
        }
    }
}
