import Paxos

/// A question to all voters under way: a client's linearizable read, or a change that has nothing to write as far as this
/// node knows.
struct ActiveRead {
    let key: RegisterKey
    let request: Contest.Request
    /// Tells the replies from those of every other read of this node, those before a restart included.
    let round: UInt64
    /// How long to wait before the question is asked again, in microseconds; doubles.
    var pause: UInt64
    var quorumRead: QuorumRead
}

/// Reads by agreement of a quorum; a full round where it disagrees.
extension Replica {
    mutating func startRead(_ request: UInt64, _ key: RegisterKey, deadline: Moment) {
        requestCount += 1
        if case .stopping? = refusing { return end(request, .refused(.stopping)) }
        guard isOpen else { return end(request, .refused(whyNoQuorum)) }
        guard requestCount <= configuration.limits.requests else { return end(request, .refused(.overloaded)) }
        ask(Contest.Request(id: request, change: .identity, deadline: deadline), key)
    }

    /// Asks all voters for a register on behalf of a request.
    mutating func ask(_ request: Contest.Request, _ key: RegisterKey) {
        timers.set(.readDeadline(request: request.id), at: request.deadline)
        // From the counter that no restart sets back: a late reply to an earlier run must not pass for a fresh one.
        let round = rounds.next()
        cover(round)
        reads[request.id] = ActiveRead(
            key: key,
            request: request,
            round: round,
            pause: configuration.timing.readFallback,
            quorumRead: QuorumRead(quorum: configuration.quorum)
        )
        readRequests[round] = request.id
        askVoters(request.id)
    }

    private mutating func askVoters(_ request: UInt64) {
        guard let read = reads[request] else { return }
        timers.set(.readFallback(request: request), at: now.advanced(byMicroseconds: read.pause))
        let message = PeerMessage.read(read.key, read.round, epoch: configuration.epoch)
        let required = commitCovering(read.round)
        if required <= durableThrough, lines.isEmpty {
            broadcastToQuickestFirst(message)
        } else {
            broadcast(message, after: required)
        }
    }

    mutating func answerRead(_ key: RegisterKey, _ round: UInt64, _ epoch: UInt32, from node: NodeID) {
        // What a quorum holds is what it has voted for: who may not vote may not be counted here either.
        guard votes, epoch == configuration.epoch else { return }
        let register = register(key)
        send(.readReply(key, round, epoch: epoch, register.acceptor.accepted), to: node, after: register.commit)
    }

    mutating func readReply(
        _ key: RegisterKey,
        _ round: UInt64,
        _ epoch: UInt32,
        _ accepted: Accepted?,
        from node: NodeID
    ) {
        guard epoch == configuration.epoch, let request = readRequests[round], reads[request]?.key == key else {
            return
        }
        let isTakenOver = isOld(accepted) && settledBallot(key) != accepted?.ballot
        switch reads[request]?.quorumRead.reply(from: node, accepted, isTakenOver: isTakenOver) {
        case .wait, nil:
            break
        case .agreed(let chosen):
            quickest = reads[request]?.quorumRead.answered
            if let chosen { markChosen(key, chosen.ballot) }
            answer(request, chosen)
        case .disagreed:
            settleThenAnswer(request)
        case .violated(let violation):
            violate(violation)
        }
    }

    mutating func readTimedOut(_ request: UInt64) {
        guard let read = reads[request] else { return }
        guard !read.quorumRead.hasQuorum else { return settleThenAnswer(request) }
        // The question or an answer was lost, or the way is long: what is here counts, and later answers will.
        let pause = min(read.pause * 2, configuration.timing.attempt)
        reads[request]?.pause = pause
        askVoters(request)
    }

    mutating func readDeadlinePassed(_ request: UInt64) {
        guard let read = forgetRead(request) else { return }
        end(request, read.request.givenUp(whyNoQuorum))
    }

    /// Every read under way is asked anew, of the voters of the epoch just entered.
    mutating func askAgainInEpoch() {
        for request in reads.keys.sorted() {
            guard let read = forgetRead(request) else { continue }
            ask(read.request, read.key)
        }
    }

    /// Answers a question by what a quorum agreed on. A change that has something to write there after all takes ballots.
    private mutating func answer(_ request: UInt64, _ chosen: Accepted?) {
        guard let asked = reads[request]?.request else { return }
        guard !Replica.writes(asked, on: chosen?.version) else { return settleThenAnswer(request) }
        forgetRead(request)
        end(request, Replica.isForgotten(asked, by: chosen?.version) ? .unknown : .unchanged(chosen))
    }

    /// Answers a question by a full round.
    private mutating func settleThenAnswer(_ request: UInt64) {
        guard let read = forgetRead(request) else { return }
        var asked = read.request
        asked.wasRead = true
        // It has been counted already.
        enter(asked, read.key)
    }

    @discardableResult
    private mutating func forgetRead(_ request: UInt64) -> ActiveRead? {
        guard let read = reads.removeValue(forKey: request) else { return nil }
        readRequests[read.round] = nil
        return read
    }
}
