import Numbering
import Replication
import Wire

/// Ports numbers to another carrier by PIN, with the losing carrier's approval, or by direct transfer.
public final class Ports: Sendable {
    let records: Records
    let numbers: Numbers
    var orderBook: OrderBook { numbers.orderBook }
    let routes: Routes
    let secrets: Secrets
    let messenger: any Messenger
    public var policy: PortingPolicy { records.tables.policy.porting }

    init(records: Records, numbers: Numbers, routes: Routes, secrets: Secrets, messenger: any Messenger) {
        self.records = records
        self.numbers = numbers
        self.routes = routes
        self.secrets = secrets
        self.messenger = messenger
    }

    // MARK: - Portability checks

    /// Returns the reasons a number is not portable now, if any. The check changes nothing and reveals nothing about a
    /// PIN.
    ///
    /// The check applies the same rules as `request`. `ocn` is the gaining carrier; `nil` means the caller's carrier,
    /// if any.
    public func obstacles(
        toMoving number: TelephoneNumber,
        to ocn: OCN?,
        caller: Caller
    ) async -> Answer<[Refusal]> {
        if let denial = records.denial(of: .showNumber, caller: caller, resource: .init(number: number)) {
            return .rejected(denial)
        }
        let gaining = ocn ?? caller.carrier
        return await records.deciding(for: gaining) {
            let held = await numbers.held(number)
            guard
                let record = held.refusal == .notAssigned
                    ? numbers.unregistered(number, for: caller) : try held.value().record
            else { return .done([.notAssigned], isReplay: false) }
            let (carrier, plan) = (
                gaining.flatMap { records.tables.ocn($0)?.record }, records.tables.policy.plan(of: number)
            )
            return .done(
                record.obstaclesToPorting(to: gaining, carrier, at: records.now, requestedUnder: plan)
                    + [carrier?.refusal(ofPortBy: caller)].compactMap(\.self),
                isReplay: false
            )
        }
    }

    // MARK: - Porting

    /// Requests a port of a number to another carrier.
    ///
    /// A correct PIN causes the number to be ported, either immediately or after the hold period that the porting
    /// policy sets. If `pin` is `nil`, the losing carrier is asked for approval. The record's `port` holds the outcome.
    ///
    /// `ocn` is the gaining carrier, or `nil` for the caller's carrier. `isSimple` says whether this is a simple port
    /// under 47 CFR 52.35.
    public func request(
        of number: TelephoneNumber,
        to ocn: OCN?,
        pin: PINText?,
        isSimple: Bool = true,
        details: PortDetails = .none,
        routing: PortRouting.Changes = .none,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<NumberRecord>> {
        guard let gaining = ocn ?? request.caller.carrier else { return .rejected(.field(.missingOCN)) }
        // The command uses the number's record to check whether the number belongs to the customer.
        let resource = AuthorizationTable.Resource(ocn: gaining, number: number, customer: request.caller.customer)
        if let denial = records.denial(of: .requestPort, caller: request.caller, resource: resource) {
            return .rejected(denial)
        }
        return await records.deciding(for: gaining) {
            // The carrier may just have changed whether it takes such ports.
            if request.caller.role.isServed { _ = await records.ask(for: [RegisterKeys.key(gaining)]) }
            var port = try await command(porting: number, to: gaining, isSimple: isSimple, details, routing, request)
            guard let pin else {
                port.unregistered = numbers.unregistered(number, for: request.caller)
                let asked = port
                return await records.run(RegisterKeys.key(number), asked.decide)
            }
            if port.gainingRecord == nil { return .rejected(.ocnUnknown(gaining)) }
            let unrouted = await routes.refusal(
                ofPorting: [number],
                to: gaining,
                with: .init(common: routing.applied(to: .none))
            )
            if let unrouted, !records.isRetry(request, on: number) { return .rejected(unrouted) }
            return await counting(gaining, request) { try await tryPIN(pin, &port) }
        }
    }

    func command(
        porting number: TelephoneNumber,
        to gaining: OCN,
        isSimple: Bool,
        _ details: PortDetails,
        _ routing: PortRouting.Changes,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> RequestPort {
        var port = RequestPort(
            context: records.context(request),
            number: number,
            gaining: gaining,
            gainingRecord: records.tables.ocn(gaining)?.record,
            proof: nil,
            isSimple: isSimple,
            policy: policy,
            calendar: calendar(of: number),
            details: details
        )
        port.routing = try await prepared(routing, of: number, to: gaining, request)
        return port
    }

    /// Checks a PIN that a carrier submitted. A wrong PIN is counted against the carrier, and the response to a wrong
    /// PIN is delayed.
    func counting<Value>(
        _ gaining: OCN,
        _ request: RegistryRequest,
        _ attempt: () async throws -> Answer<Value>
    ) async -> Answer<Value> {
        let begun = await count(.begins, gaining, request)
        // The PIN has not been checked yet, so the client can safely retry.
        if case .unknown = begun { return .unavailable(.noQuorum) }
        do { try begun.value() } catch { return Answer(error) }
        let start = ContinuousClock.now
        let answer = await Answer.of(attempt)
        switch answer {
        case .rejected(.wrongPIN):
            _ = await count(.endsWrong, gaining, request)
            await secrets.pause(since: start)
        // The PIN may have been wrong, so the attempt counts as in progress until the hour ends.
        case .unknown: break
        case .done, .rejected, .unavailable, .unreadable: _ = await count(.endsWell, gaining, request)
        }
        return answer
    }

    /// Verifies a PIN and proposes the port. If the PIN was replaced between these two steps, this method retries
    /// without counting an attempt.
    private func tryPIN(_ pin: PINText, _ port: inout RequestPort) async throws(RequestFailure) -> Answer<
        Versioned<NumberRecord>
    > {
        let key = RegisterKeys.key(port.number)
        for _ in 0..<3 {
            let current = try await records.read(key, as: NumberRecord.self)
            // A port that has become due may have consumed the PIN.
            let hash = current?.settled(at: port.context.now).pin?.hash
            port.proof = .init(comparedHash: hash, isCorrect: try await secrets.hasher.matches(pin.secret, hash))
            port.policy = await numbers.customers.protecting([current], under: port.policy)
            let attempt = port
            let answer = await records.run(key, attempt.decide)
            switch answer {
            case .rejected(.secretReplaced): continue
            // This case also covers retries, because a retry returns the version that the original request produced.
            case .done(let entry, _) where entry.record.provenance.operation == .refusePIN:
                let protection = entry.record.portProtection
                let isLocked = protection.attempts.lockOut(at: records.now) != nil
                return .rejected(.wrongPIN(attemptsLeft: isLocked ? 0 : protection.attemptsLeft))
            default: return answer
            }
        }
        return .unavailable(.overloaded)
    }

    private func count(
        _ event: CountPortAttempt.Event,
        _ ocn: OCN,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<OCNRecord>> {
        var context = records.context(request)
        context.expectedVersion = nil
        let count = CountPortAttempt(context: context, event: event)
        return await records.run(RegisterKeys.key(ocn), count.decide)
    }

    /// Transfers a number to another carrier immediately. Only the number's current carrier or a system administrator
    /// can make the transfer.
    public func handOver(
        _ number: TelephoneNumber,
        to ocn: OCN,
        routing: PortRouting.Changes = .none,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<NumberRecord>> {
        await records.deciding(about: number) {
            let routing = try await prepared(routing, of: number, to: ocn, request)
            var handOver = HandOverNumber(
                context: records.context(request),
                number: number,
                gaining: ocn,
                gainingRecord: records.tables.ocn(ocn)?.record
            )
            handOver.routing = routing
            return await records.run(RegisterKeys.key(number), handOver.decide)
        }
    }

    /// Approves, rejects, disputes, cancels, restores or resubmits a port. `details` and `routing` correct a port that is
    /// resubmitted.
    public func move(
        of number: TelephoneNumber,
        _ step: MovePort.Step,
        details: PortDetails? = nil,
        routing: PortRouting.Changes = .none,
        remarks typed: String? = nil,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<NumberRecord>> {
        let remarks: String?
        do throws(FieldError) {
            remarks = try PortDetails.text(typed, "remarks", atMost: PortDetails.remarksLength)
        } catch {
            return .rejected(.field(error))
        }
        // The local record only chooses where to try first. An order refuses a number that has left it, and a number's
        // record refuses the step if the number is in an order.
        let order = orderBook.localNumber(RegisterKeys.key(number), at: records.now)?.boundOrder
        return await self.step(on: number, in: order, request) {
            await move(of: number, step, in: $0, remarks: remarks, request)
        } alone: {
            await move(single: number, step, details: details, routing: routing, remarks: remarks, request)
        }
    }

    private func move(
        single number: TelephoneNumber,
        _ step: MovePort.Step,
        details: PortDetails?,
        routing: PortRouting.Changes,
        remarks: String?,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<NumberRecord>> {
        await records.deciding(about: number) {
            let closed: NumberPort? =
                switch step {
                case .restore, .resubmit: try await records.read(RegisterKeys.key(number), as: NumberRecord.self)?.port
                case .approve, .reject, .dispute, .cancel: nil
                }
            let gaining = closed?.gaining
            let routing = try await prepared(routing, of: number, to: gaining, request)
            var move = move(of: number, step, to: gaining, request)
            move.routing = routing
            move.removedCustomers = numbers.customers.removed(among: Set([closed?.routing.customer].compactMap(\.self)))
            move.details = details
            move.remarks = remarks
            return await records.run(RegisterKeys.key(number)) {
                [move, isDryRun = records.isDryRun] (stored: NumberRecord?, version: UInt64) in
                var current = stored
                // Trying out an immediate approval must not show the losing carrier what the number would get.
                if isDryRun, let port = stored?.port { current?.port?.routing = port.routing(for: request.caller) }
                return move.decide(current: current, version: version)
            }
        }
    }

    /// Returns the reason a port action would be refused according to the local record, if any. The check applies the
    /// same rules as `movePort` but changes nothing, so interfaces can use the result to offer only valid actions.
    public func refusal(
        ofPortStep step: MovePort.Step,
        for entry: Versioned<NumberRecord>,
        caller: Caller
    ) -> Refusal? {
        records.refusal(for: caller, on: entry) {
            move(of: entry.record.number, step, to: entry.record.port?.gaining, $0).decide
        }
    }

    /// Builds the command for one step of a port. `gaining` may be `nil` if the step does not depend on the gaining
    /// carrier.
    private func move(
        of number: TelephoneNumber,
        _ step: MovePort.Step,
        to gaining: OCN?,
        _ request: RegistryRequest
    ) -> MovePort {
        MovePort(
            context: records.context(request),
            number: number,
            step: step,
            gainingRecord: gaining.flatMap { records.tables.ocn($0)?.record },
            policy: policy,
            calendar: calendar(of: number)
        )
    }

    /// Returns the business calendar for a number's location, which governs the deadlines of the number's port.
    /// Without a number, the zone is UTC.
    public func calendar(of number: TelephoneNumber?) -> BusinessCalendar {
        let plan = records.tables.policy.numbering.customs(of: number?.callingCode)
        // A plan file lists its own extra holidays.
        var calendar = BusinessCalendar(
            zone: number.map { TimeZones.zone(of: $0, in: records) } ?? .utc,
            holidays: plan.has(.builtIn) ? policy.holidays : [],
            plan: plan
        )
        calendar.kind = number.flatMap(plan.kind)
        return calendar
    }

    /// Returns the calendar of a port order: that of its first number, with the rules of its strictest kind of number.
    package func calendar(ofOrder numbers: [TelephoneNumber]) -> BusinessCalendar {
        var calendar = calendar(of: numbers.first)
        guard let plan = numbers.first.flatMap(records.tables.policy.plan(of:)), plan.hasRulesByKind else {
            return calendar
        }
        func rank(_ number: TelephoneNumber) -> (Int, Int, Int, TelephoneNumber) {
            let rules = policy(of: number)
            return (rules.silence == .refuses ? 1 : 0, rules.otherDays, rules.responseDays, number)
        }
        calendar.kind = Dictionary(grouping: numbers, by: plan.kind).max { rank($0.value[0]) < rank($1.value[0]) }?.key
        return calendar
    }

    /// Returns the policy with the rules of a number's country and kind.
    package func policy(of number: TelephoneNumber) -> PortingPolicy {
        policy.following(records.tables.policy.plan(of: number), for: number)
    }
}
