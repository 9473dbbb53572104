/// Requests a port of a number to another carrier, with or without the porting PIN.
///
/// Like a password (`LogIn`), the PIN is compared before the command runs, because hashing is slow and decisions must
/// be fast. Checking the result, counting the attempt and starting the port happen in a single change to the number's
/// record, so attempts are processed one at a time. If 1,000 wrong PINs arrive at once, even on different nodes, five
/// are counted and the lockout rejects the others.
///
/// After a wrong PIN, a retry with the same request ID gets the same result even if it has a different PIN, so a client
/// cannot try many PINs as one request. A wrong PIN is recorded and reported the same way whether or not the number has
/// a PIN. Source: RFC 9154; rules K1 to K3, T1, T3 and T5 of `docs/reference/PORT-RULES.md`.
package struct RequestPort: Sendable {
    /// The result of comparing the submitted PIN.
    package struct Proof: Hashable, Sendable {
        /// The hash that the PIN was compared with, or `nil` if the record had no PIN.
        package var comparedHash: [UInt8]?
        package var isCorrect: Bool

        package init(comparedHash: [UInt8]?, isCorrect: Bool) {
            self.comparedHash = comparedHash
            self.isCorrect = isCorrect
        }
    }

    package var context: CommandContext
    package var number: TelephoneNumber
    /// The gaining carrier.
    package var gaining: OCN
    /// The gaining carrier's entry in the OCN table, or `nil` if it has none.
    package var gainingRecord: OCNRecord?
    /// The result of the PIN comparison, or `nil` if no PIN was submitted. Without a PIN, the losing carrier must
    /// respond to the request.
    package var proof: Proof?
    /// Whether this is a simple port under 47 CFR 52.35, which involves one line and no complex changes.
    package var isSimple: Bool
    package var policy: PortingPolicy
    /// The business calendar of the number's location.
    package var calendar: BusinessCalendar
    /// The details that the losing carrier validates against its customer service record (CSR).
    package var details: PortDetails
    package var routing = PortRouting.Changes.none
    /// The record to start from if nobody has the number.
    package var unregistered: NumberRecord?
    package var list: Identifier?

    package init(
        context: CommandContext,
        number: TelephoneNumber,
        gaining: OCN,
        gainingRecord: OCNRecord?,
        proof: Proof?,
        isSimple: Bool = true,
        policy: PortingPolicy,
        calendar: BusinessCalendar,
        details: PortDetails = .none
    ) {
        self.context = context
        self.number = number
        self.gaining = gaining
        self.gainingRecord = gainingRecord
        self.proof = proof
        self.isSimple = isSimple
        self.policy = policy.following(calendar)
        self.calendar = calendar
        self.details = details
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    ///
    /// If the PIN was wrong, the new version of the record has the operation `refusePIN`.
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = digest
        let wasWrong = current?.requests.entry(for: context.requestID, of: context.requester)?.operation == .refusePIN
        switch context.replay(
            of: wasWrong ? .refusePIN : .requestPort,
            permittedAs: .requestPort,
            digest: digest,
            in: current
        ) {
        case .refuse(.requestIDReused(.refusePIN)): return .refuse(.requestIDReused(.requestPort))
        case let answer?: return answer
        case nil: break
        }
        do throws(Refusal) {
            let record = try context.portable(context.record(toPort: current, orElse: unregistered), for: .requestPort)
            try context.authorize(.requestPort, number, ocn: gaining, customer: record.customer)
            if let obstacle = record.obstaclesToPorting(
                to: gaining,
                gainingRecord,
                at: context.now,
                requestedUnder: proof == nil ? calendar.plan : nil
            ).first {
                throw obstacle
            }
            if let refusal = gainingRecord?.refusal(ofPortBy: context.caller)
                ?? routing.refusal(for: context.caller, gaining: gaining)
            {
                throw refusal
            }
            try context.refuseMismatch(with: version, of: record)
            guard let proof else {
                return context.signed(requested(record), .requestPort, digest, version: version)
            }
            return try decide(proof, record, digest, version: version)
        } catch {
            return .refuse(error)
        }
    }

    private func decide(
        _ proof: Proof,
        _ record: NumberRecord,
        _ digest: RequestDigest,
        version: UInt64
    ) throws(Refusal) -> Decision<NumberRecord> {
        if let until = record.portProtection.attempts.lockOut(at: context.now) {
            throw .lockedOut(until: until)
        }
        guard record.pin?.hash == proof.comparedHash else {
            throw .secretReplaced
        }
        let time = context.time(after: record)
        guard proof.isCorrect, let pin = record.pin, pin.isUsable(at: context.now) else {
            var failed = record
            failed.portProtection.fail(at: time)
            return context.signed(failed, .refusePIN, digest, version: version, isAttempt: true)
        }
        return context.signed(moved(record, with: pin, at: time), .requestPort, digest, version: version)
    }

    private var digest: RequestDigest {
        var digest = context.digest(of: .requestPort)
        digest.combine(gaining.description)
        // Never add the PIN to the request digest, because the digest would leak information about the PIN.
        digest.combine(proof == nil ? "asked" : "PIN")
        details.combine(into: &digest)
        if !isSimple { digest.combine("non-simple") }
        routing.combine(into: &digest)
        return digest
    }

    /// Returns the number's updated record for a port request that has the correct PIN.
    private func moved(_ current: NumberRecord, with pin: PortingPIN, at time: Timestamp) -> NumberRecord {
        var record = current
        let cooling = policy.cooling(after: pin, record.portProtection, at: time)
        record.pin = nil
        record.portProtection.attempts = .none
        let requested = NumberPort(
            state: .cooling,
            gaining: gaining,
            losing: record.ocn,
            hasPIN: true,
            requestedAt: time,
            dueAt: time.adding(milliseconds: cooling),
            changedAt: time,
            changedBy: context.party(.gaining)
        )
        record.begin(requested, gainingRecord: gainingRecord, plan: calendar.plan)
        record.port?.routing = routing.applied(to: .none)
        record.port?.list = list
        if cooling <= 0 {
            record.completePort(at: time, by: context.party(.gaining))
        } else {
            record.port?.stoppableUntil = requested.dueAt
            record.port?.coolsUntil = requested.dueAt
        }
        return record
    }

    /// Returns the number's updated record for a port that needs the losing carrier's approval.
    private func requested(_ current: NumberRecord) -> NumberRecord {
        var record = current
        let time = context.time(after: record)
        let (respondBy, dueAt) = policy.deadlines(isSimple: isSimple, calendar, from: time)
        var requested = NumberPort(
            state: .requested,
            gaining: gaining,
            losing: record.ocn,
            hasPIN: false,
            requestedAt: time,
            respondBy: respondBy,
            dueAt: dueAt,
            // An idle number has no subscriber who could be told, and who could stop the port.
            silence: current.isIdle ? .refuses : policy.silence,
            changedAt: time,
            changedBy: context.party(.gaining),
            details: details
        )
        (requested.isSimple, requested.routing, requested.list) = (isSimple, routing.applied(to: .none), list)
        requested.stoppableUntil = policy.stoppableUntil(dueAt, replacing: nil, calendar, at: time)
        record.begin(requested, gainingRecord: gainingRecord, plan: calendar.plan)
        return record
    }
}
