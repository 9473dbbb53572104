/// Places an order to port multiple numbers from another carrier. The numbers are then bound to the order, and the
/// request goes to the losing carrier (`AdvancePortOrder`).
///
/// The porting intervals come from 47 CFR 52.35. An order uses `PortingPolicy.otherDays` because it is not a simple
/// port.
package struct PlacePortOrder: Sendable {
    package var context: CommandContext
    package var id: Identifier
    package var gaining: OCN
    /// The carrier's record in the OCN table, or `nil` if it has none.
    package var gainingRecord: OCNRecord?
    package var losing: OCN
    /// All requested numbers, in ascending order and without duplicates.
    package var numbers: [TelephoneNumber]
    /// The requested numbers that are excluded because they are not portable, keyed by problem code.
    package var unportable: [String: [TelephoneNumber]] = [:]
    package var dueAt: Timestamp
    package var reference: String?
    package var details: PortDetails
    package var remarks: String?
    /// The earlier order that this order corrects, if any.
    package var corrects: Identifier?
    package var routing = PortOrderRouting.Changes.none
    /// The routing that `routing` is applied to, which comes from the order that this order corrects.
    package var inheritedRouting = PortOrderRouting.none
    /// The verified PIN, or `nil` if the order needs the losing carrier's approval.
    package var pin: VerifiedPIN?
    /// Whether the order is for all numbers that the PIN covers, instead of a list of numbers that the caller provided.
    package var isWholePIN = false
    package var hasIdleNumbers = false
    package var list: Identifier?
    /// Whether the registry chose the due date, which is then no part of the request.
    package var isDueAtEarliest = false
    package var policy: PortingPolicy
    /// The business calendar for the numbers' location.
    package var calendar: BusinessCalendar

    package init(
        context: CommandContext,
        id: Identifier,
        gaining: OCN,
        gainingRecord: OCNRecord?,
        losing: OCN,
        numbers: [TelephoneNumber],
        dueAt: Timestamp,
        reference: String? = nil,
        details: PortDetails = .none,
        remarks: String? = nil,
        policy: PortingPolicy,
        calendar: BusinessCalendar
    ) {
        self.context = context
        self.id = id
        self.gaining = gaining
        self.gainingRecord = gainingRecord
        self.losing = losing
        self.numbers = numbers
        self.dueAt = dueAt
        self.reference = reference
        self.details = details
        self.remarks = remarks
        self.policy = policy.following(calendar)
        self.calendar = calendar
    }

    /// Decides the outcome from the order's current record and version (`nil` and 0 if it has no record).
    package func decide(current: PortRecord?, version: UInt64) -> Decision<PortRecord> {
        context.decideOnce(.requestPort, digest, in: current, version: version) { () throws(Refusal) in
            try refuse(refusal(at: context.now))
            try refuse(routing.refusal(for: context.caller, gaining: gaining, contains: numbers.isSortedAndContains))
            guard current == nil else {
                throw .exists
            }
            let provenance = context.provenance(of: .requestPort, after: nil)
            var order = PortRecord(
                id: id,
                gaining: gaining,
                losing: losing,
                numbers: numbers,
                details: details,
                placedAt: provenance.time,
                respondBy: policy.deadlines(isSimple: false, calendar, from: provenance.time).respondBy,
                dueAt: dueAt,
                silence: policy.silence,
                provenance: provenance
            )
            (order.hasIdleNumbers, order.hasChosenDate, order.list) = (hasIdleNumbers, !isDueAtEarliest, list)
            order.silence = policy.silence(of: order, calendar)
            order.changedBy = context.party(.gaining)
            order.reference = reference
            order.remarks = remarks
            order.corrects = corrects
            order.pin = pin
            // A PIN shows the owners' consent, so only its own hold period counts.
            let held = pin.map { (dueAt, $0.coolsUntil) }
            order.stoppableUntil = policy.stoppableUntil(dueAt, replacing: held, calendar, at: provenance.time)
            order.routing = routing.applied(to: inheritedRouting, of: numbers)
            for (obstacle, numbers) in unportable.sorted(by: { $0.key < $1.key }) {
                order.remove(
                    .sortedOnce(numbers),
                    as: .cancelled,
                    obstacle: obstacle,
                    at: provenance.time,
                    by: .registry
                )
            }
            order.hasLooseEnds = false
            return .write(order)
        }
    }

    /// Returns the reason that the order is invalid regardless of its numbers' states, or `nil` if it can be placed.
    package func refusal(at now: Timestamp) -> Refusal? {
        if let denial = context.denial(of: .requestPort, resource: .init(ocn: gaining)) {
            return denial
        }
        if let refusal = gainingRecord.refusalAsHolder(gaining) {
            return refusal
        }
        // The list can be empty for an order that covers all of a PIN's numbers, because those numbers are known only
        // after the PIN is verified.
        guard ((isWholePIN ? 0 : 1)...PortRecord.maximumCount).contains(numbers.count) else {
            let rule = "must be 1 to \(PortRecord.maximumCount) numbers"
            return .invalid("numbers", "\(numbers.count)", rule)
        }
        return PortRecord.refusal(ofTime: dueAt, at: now)
    }

    /// The first due date that needs nobody's favor. `pinned` are the numbers that a verified PIN covers.
    package func earliestDueDate(pinned: [NumberRecord]?) -> Timestamp {
        let minute: Int64 = 60_000
        if let pinned {
            return (pinned.map { $0.coolsUntil(policy, at: context.now) }.max() ?? context.now).adding(
                milliseconds: 5 * minute
            )
        }
        // At 10 PM, which must be after the losing carrier's deadline.
        return calendar.end(ofBusinessDays: max(policy.otherDays, policy.responseDays + 1), after: context.now).adding(
            milliseconds: -120 * minute
        )
    }

    private var digest: RequestDigest {
        var digest = context.digest(of: .requestPort)
        // Omit the losing carrier from the request digest. The losing carrier is derived from the numbers and may have
        // changed by the time of a retry.
        for text in [gaining.description, isDueAtEarliest ? nil : dueAt.description] { digest.combine(text) }
        for text in [reference, remarks] { digest.combine(private: text) }
        details.combine(into: &digest)
        if let corrects { digest.combine(corrects.uuid) }
        routing.combine(into: &digest)
        // Omit the PIN from the request digest, which would otherwise leak information about the PIN. Also omit the
        // list of numbers that the PIN covers, because that list shrinks with each port.
        if pin != nil { digest.combine("PIN") }
        for number in isWholePIN ? [] : numbers {
            digest.combine(number.digits)
        }
        return digest
    }
}

extension PortRecord {
    /// Returns the reason that `dueAt` is not a valid due date for an order, or `nil` if it is valid.
    static func refusal(ofTime dueAt: Timestamp, at now: Timestamp) -> Refusal? {
        guard dueAt > now.adding(milliseconds: cutoff) else {
            return .invalid("dueAt", dueAt.description, "must be more than a minute in the future")
        }
        guard dueAt <= now.adding(days: horizon) else {
            let rule = "must be within \(horizon) days"
            return .invalid("dueAt", dueAt.description, rule)
        }
        return nil
    }
}
