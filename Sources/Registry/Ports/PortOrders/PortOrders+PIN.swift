import Numbering
import Replication
import Wire

/// Checks the PIN of a port order. One PIN covers all of the order's numbers and counts as one attempt.
extension PortOrders {
    struct PINTrial: Sendable {
        let pin: PINText
        /// It is `nil` if the order is for all numbers that the PIN covers.
        let listed: WantedNumbers?
        let request: RegistryRequest

        /// With a check character, twelve chosen digits look like a generated PIN.
        fileprivate var mayBeChosen: Bool { pin.secret.allSatisfy(\.isNumber) }
    }

    /// The result of a comparison, which stays a secret until it is confirmed.
    private struct Match: Sendable {
        let wanted: WantedNumbers
        /// The command that would have counted a wrong PIN against a number, or `nil` if nothing is left to confirm.
        var miss: RequestPort?
    }

    /// Verifies the PINs of a request's orders, and returns the numbers to port. A wrong PIN counts against the carrier.
    func verify(_ trials: [PINTrial], for gaining: OCN, by caller: Caller) async -> [Answer<WantedNumbers>] {
        let start = ContinuousClock.now
        let matches = await compareAll(trials, for: gaining, by: caller)
        let answers = await matches.concurrentMap { match in
            await Answer.of { try await self.confirm(match.get(), of: .generated) }
        }
        let refused = answers.count(where: \.isWrongPIN) - matches.count(where: \.isWrongPIN)
        await ports.allowance.count(wrong: refused, taken: 0, for: gaining, by: caller)
        if answers.contains(where: \.isWrongPIN) { await ports.secrets.pause(since: start) }
        return answers
    }

    /// Compares only as many PINs at once as may still be wrong. The caller confirms the generated ones together.
    private func compareAll(_ trials: [PINTrial], for gaining: OCN, by caller: Caller) async -> [Answer<Match>] {
        var answers: [Answer<Match>?] = trials.map { ports.refusal(ofForm: $0.pin).map { .failure(.rejected($0)) } }
        var limit = WrongPINLimit(wrong: [])
        var open: [Int] { trials.indices.filter { answers[$0] == nil } }
        while !open.isEmpty {
            do throws(RequestFailure) {
                let next = limit.admitted(open) { trials[$0].pin }
                let taken = try await ports.allowance.take(upTo: next.count, for: gaining)
                let compared = await Array(next.prefix(taken)).concurrentMap { index in
                    await Answer.of { try await self.compare(trials[index], gaining) }
                }
                for (index, answer) in zip(next, compared) { answers[index] = answer }
                let wrong = next.filter { answers[$0]?.isWrongPIN == true }.map { trials[$0].pin }
                await ports.allowance.count(wrong: wrong.count, taken: taken, for: gaining, by: caller)
                limit.wrong += wrong
                for index in open {
                    answers[index] = limit.refusal(of: trials[index].pin).map { .failure(.rejected($0)) }
                }
            } catch {
                for index in open { answers[index] = .failure(error) }
            }
        }
        return answers.compactMap(\.self)
    }

    /// Returns all numbers that a PIN covers. Nothing about the numbers is revealed without the PIN.
    private func numbers(by pin: PINText, _ gaining: OCN) async throws(RequestFailure) -> WantedNumbers {
        let hash = try await ports.secrets.lookUpHash(of: pin)
        guard let start = RegistryIndex.numbers(byPIN: hash) else { throw .unreadable }
        // Read one more number than a port order allows, to detect when the PIN covers too many numbers.
        let limit = PortRecord.maximumCount + 1
        // A lagging node can miss numbers whose PIN was just set, and counts a wrong PIN if it misses all of them. The
        // numbers that it finds are confirmed by a quorum, so none is ported without the PIN.
        let rows = await records.registers.scan(index: start).first(limit)
        let numbers = rows.compactMap { RegistryIndex.number(ofPINRow: $0, start) }
        let present = try await portOrderBook.latest(.sortedOnce(numbers))
        let now = records.now
        let own = present.compactMap(\.self).filter { record in
            record.settled(at: now).pin.map { $0.hash == hash && $0.isUsable(at: now) } ?? false
        }
        guard !own.isEmpty else { throw .rejected(.wrongPIN(attemptsLeft: attemptsLeft(of: gaining))) }
        return WantedNumbers(numbers: own.map(\.number), records: own, pinHash: hash)
    }

    /// Compares the submitted PIN with the stored PIN that most of the numbers share. The comparison takes one slow
    /// hash, regardless of how many numbers there are. A wrong PIN is counted against the first number that has the
    /// stored PIN. After five wrong PINs, port orders that use a PIN and include that first number are blocked for an
    /// hour.
    private func compare(_ trial: PINTrial, _ gaining: OCN) async throws(RequestFailure) -> Match {
        guard var wanted = trial.listed else { return Match(wanted: try await numbers(by: trial.pin, gaining)) }
        let (now, carrier) = (records.now, records.tables.ocn(gaining)?.record)
        var held = wanted.records.compactMap { $0?.settled(at: now) }
        if trial.mayBeChosen {
            // Only a portable number counts wrong PINs, and a PIN this short must not be guessed at any other.
            held.removeAll { !NumberRecord.obstacles(toOrdering: $0, from: nil, to: gaining, carrier, at: now).isEmpty }
            // No record has this hash, so the report has only obstacles, whatever the PIN.
            wanted.pinHash = []
            if held.isEmpty { return Match(wanted: wanted) }
        }
        var counts: [[UInt8]: Int] = [:]
        func hash(_ record: NumberRecord) -> [UInt8]? {
            record.pin.flatMap { $0.isUsable(at: now) ? $0.hash : nil }
        }
        for record in held { if let hash = hash(record) { counts[hash, default: 0] += 1 } }
        func count(_ record: NumberRecord) -> Int { hash(record).flatMap { counts[$0] } ?? 0 }
        let first = held.max { count($0) < count($1) }
        if let until = first?.portProtection.attempts.lockOut(at: now) {
            throw .rejected(.lockedOut(until: until))
        }
        // A forked record can't count a wrong PIN.
        if let first, records.forks.freezes(RegisterKeys.key(first.number)) { throw .rejected(.forked) }
        wanted.pinHash = first.flatMap(hash)
        let isRight = try await ports.secrets.hasher.matches(pin: trial.pin, wanted.pinHash)
        guard let first else { throw .rejected(.wrongPIN(attemptsLeft: attemptsLeft(of: gaining))) }
        let miss = miss(at: first, gaining, trial.request)
        let match = Match(wanted: wanted, miss: miss)
        // A guessable PIN takes one path, right or wrong, so that neither a failure nor the rest of its list reveals it.
        if trial.mayBeChosen { return Match(wanted: try await confirm(match, of: .chosen, isRight: isRight)) }
        if isRight { return match }
        let answer = await Answer.of { try await records.run(RegisterKeys.key(first.number), miss.decide) }
        throw .rejected(refusal(after: answer, gaining))
    }

    /// Makes a correct PIN take its turn behind the wrong ones that were compared at the same time. Otherwise, parallel
    /// guesses would get around the number's limit. A read would not wait for their writes, so this is a command.
    private func confirm(_ match: Match, of kind: PortingPIN.Kind, isRight: Bool = true) async throws(RequestFailure)
        -> WantedNumbers
    {
        guard let miss = match.miss else { return match.wanted }
        let passes: @Sendable (NumberRecord) -> Bool = { isRight && miss.admitsCorrectPIN(kind, at: $0) }
        let command = Command<NumberRecord>(key: RegisterKeys.key(miss.number)) { current, version in
            if let current, passes(current) { return .repeated(current) }
            return miss.decide(current: current, version: version)
        }
        let answer = await Answer.of { try await records.run(command) }
        switch answer {
        case .success(let entry) where passes(entry.record): return match.wanted
        case .success, .failure(.rejected): throw .rejected(refusal(after: answer, miss.gaining))
        // No order was placed, so the client can safely retry.
        case .failure(let failure): throw failure.unwritten
        }
    }

    private func miss(at record: NumberRecord, _ gaining: OCN, _ request: RegistryRequest) -> RequestPort {
        RequestPort(
            // An order's expected version says nothing about a number.
            context: records.context(RegistryRequest(id: request.id, caller: request.caller)),
            number: record.number,
            gaining: gaining,
            gainingRecord: records.tables.ocn(gaining)?.record,
            proof: .init(comparedHash: record.pin?.hash, isCorrect: false),
            policy: ports.policy,
            calendar: ports.calendar(of: record.number)
        )
    }

    private func refusal(after miss: Answer<Versioned<NumberRecord>>, _ gaining: OCN) -> Refusal {
        let left = attemptsLeft(of: gaining)
        switch miss {
        case .success(let entry):
            let protection = entry.record.portProtection
            let isLocked = protection.attempts.lockOut(at: records.now) != nil
            return .wrongPIN(attemptsLeft: isLocked ? 0 : min(left, protection.attemptsLeft))
        case .failure(.rejected(.lockedOut(let until))): return .lockedOut(until: until)
        // The port is blocked for another reason, but the wrong PIN still counts against the carrier.
        case .failure: return .wrongPIN(attemptsLeft: left)
        }
    }

    /// Returns how many more wrong PINs a carrier may submit in the current hour, after the current attempt.
    private func attemptsLeft(of gaining: OCN) -> Int {
        max(0, ports.allowance.remaining(for: gaining) - 1)
    }
}

extension RequestPort {
    /// Whether an order's correct PIN passes, if this is the command that would have counted a wrong one.
    fileprivate func admitsCorrectPIN(_ kind: PortingPIN.Kind, at record: NumberRecord) -> Bool {
        // After a wrong PIN, a retry gets the same result, so a client cannot try many PINs as one request.
        if record.requests.entry(for: context.requestID, of: context.requester)?.operation == .refusePIN {
            return false
        }
        if case .write = decide(current: record, version: 0) { return true }
        // A wrong PIN would not have been counted, which is harmless only if the PIN is too long to guess.
        return kind == .generated && record.portProtection.attempts.lockOut(at: context.now) == nil
    }
}
