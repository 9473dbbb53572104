import Numbering
import Replication
import Wire

/// Checks the PIN of a port order. One PIN covers all of the order's numbers and counts as one attempt.
extension PortOrders {
    /// Verifies a draft's PIN and returns the numbers to port. A wrong PIN counts against the carrier.
    func open(
        _ pin: PINText,
        _ listed: [TelephoneNumber]?,
        _ gaining: OCN,
        _ request: RegistryRequest
    ) async -> Answer<WantedNumbers> {
        do { try await ports.allowance.take(upTo: 1, for: gaining) } catch { return Answer(error) }
        let start = ContinuousClock.now
        let answer = await Answer<WantedNumbers>.of {
            let wanted =
                if let listed { try await compare(pin, listed, gaining, request) } else {
                    try await numbers(by: pin, gaining)
                }
            return .done(wanted, isReplay: false)
        }
        await ports.allowance.count(wrong: answer.isWrongPIN ? 1 : 0, taken: 1, for: gaining, by: request.caller)
        if answer.isWrongPIN { await ports.secrets.pause(since: start) }
        return answer
    }

    /// Returns all numbers that a PIN covers. Nothing about the numbers is revealed without the PIN.
    private func numbers(by pin: PINText, _ gaining: OCN) async throws(RequestFailure) -> WantedNumbers {
        let hash = try await ports.secrets.lookUpHash(of: pin)
        guard let start = RegistryIndex.numbers(byPIN: hash) else { throw .unreadable }
        // Read one more number than a port order allows, to detect when the PIN covers too many numbers.
        let limit = PortOrderRecord.maximumCount + 1
        // A lagging node can miss numbers whose PIN was just set, and counts a wrong PIN if it misses all of them. The
        // numbers that it finds are confirmed by a quorum, so none is ported without the PIN.
        let rows = await records.registers.scanIndex(prefix: start, after: nil, limit: limit)
        let numbers = rows.compactMap { RegistryIndex.number(ofPINRow: $0, start) }
        let present = try await orderBook.latest(.sortedOnce(numbers))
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
    private func compare(
        _ pin: PINText,
        _ numbers: [TelephoneNumber],
        _ gaining: OCN,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> WantedNumbers {
        let present = try await orderBook.latest(numbers)
        let now = records.now
        let held = present.compactMap { $0?.settled(at: now) }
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
        let isRight = try await ports.secrets.hasher.matches(pin: pin, first.flatMap(hash))
        // After a wrong PIN, a retry gets the same result, so a client cannot try many PINs as one request.
        let wasWrong =
            first?.requests.entry(for: request.id, of: Requester(request.caller))?.operation == .refusePIN
        if isRight, !wasWrong, let first, let right = hash(first) {
            try await refuseLockOut(of: first.number)
            return WantedNumbers(numbers: numbers, records: present, pinHash: right)
        }
        throw .rejected(await countWrongPIN(at: first, gaining, request))
    }

    /// Makes a correct PIN take its turn behind the wrong ones that were compared at the same time. Otherwise, parallel
    /// guesses would get around the number's limit. A read would not wait for their writes, so this is a command.
    private func refuseLockOut(of number: TelephoneNumber) async throws(RequestFailure) {
        let check = Command<NumberRecord>(key: RegisterKeys.key(number)) { [now = records.now] current, _ in
            guard let current else { return .refuse(.notAssigned) }
            return current.portProtection.attempts.lockOut(at: now).map { .refuse(.lockedOut(until: $0)) }
                ?? .repeated(current)
        }
        let answer = await records.attempt(check)
        // The command writes nothing, so the client can safely retry.
        if answer.isUnknown { throw .unavailable(.noQuorum) }
        try answer.value()
    }

    private func countWrongPIN(
        at record: NumberRecord?,
        _ gaining: OCN,
        _ request: RegistryRequest
    ) async -> Refusal {
        let left = attemptsLeft(of: gaining)
        guard let record else { return .wrongPIN(attemptsLeft: left) }
        let attempt = RequestPort(
            context: records.context(request),
            number: record.number,
            gaining: gaining,
            gainingRecord: records.tables.ocn(gaining)?.record,
            proof: .init(comparedHash: record.pin?.hash, isCorrect: false),
            policy: ports.policy,
            calendar: ports.calendar(of: record.number)
        )
        switch await records.run(RegisterKeys.key(record.number), attempt.decide) {
        case .done(let entry, _):
            let protection = entry.record.portProtection
            let isLocked = protection.attempts.lockOut(at: records.now) != nil
            return .wrongPIN(attemptsLeft: isLocked ? 0 : min(left, protection.attemptsLeft))
        case .rejected(.lockedOut(let until)): return .lockedOut(until: until)
        // The port is blocked for another reason, but the wrong PIN still counts against the carrier.
        case .rejected, .unknown, .unavailable, .unreadable: return .wrongPIN(attemptsLeft: left)
        }
    }

    /// Returns how many more wrong PINs a carrier may submit in the current hour, after the current attempt.
    private func attemptsLeft(of gaining: OCN) -> Int {
        max(0, ports.allowance.remaining(for: gaining) - 1)
    }
}
