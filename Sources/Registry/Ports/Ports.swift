import Numbering
import Replication
import Wire

/// Ports numbers to another carrier by PIN, with the losing carrier's approval, or by direct transfer.
public final class Ports: Sendable {
    let records: Records
    let numbers: Numbers
    var portOrderBook: PortOrderBook { numbers.portOrderBook }
    let routes: Routes
    let secrets: Secrets
    let allowance: PINAllowance
    let messenger: any Messenger
    package var policy: PortingPolicy { records.tables.policy.porting }

    init(records: Records, numbers: Numbers, routes: Routes, secrets: Secrets, messenger: any Messenger) {
        self.records = records
        self.numbers = numbers
        self.routes = routes
        self.secrets = secrets
        allowance = PINAllowance(records: records)
        self.messenger = messenger
    }

    // MARK: - Portability checks

    /// Returns the reasons a number is not portable now, if any. The check changes nothing and reveals nothing about a
    /// PIN.
    ///
    /// The check applies the same rules as `request`. `ocn` is the gaining carrier; `nil` means the caller's carrier,
    /// if any.
    package func obstacles(
        toMoving number: TelephoneNumber,
        to ocn: OCN?,
        caller: Caller
    ) async throws(RequestFailure) -> [Refusal] {
        try records.authorize(.showNumber, caller: caller, resource: .init(number: number))
        let gaining = ocn ?? caller.carrier
        return try await records.deciding(for: gaining) {
            let held = await Answer.of { try await numbers.held(number) }
            guard
                let record = held.refusal == .notAssigned
                    ? numbers.unregistered(number, for: caller) : try held.get().record
            else { return [.notAssigned] }
            let (carrier, plan) = (
                gaining.flatMap { records.tables.ocn($0)?.record }, records.tables.policy.plan(of: number)
            )
            return record.obstaclesToPorting(to: gaining, carrier, at: records.now, requestedUnder: plan)
                + [carrier?.refusal(ofPortBy: caller)].compactMap(\.self)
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
    package func request(
        of number: TelephoneNumber,
        to ocn: OCN?,
        pin: PINText?,
        isSimple: Bool = true,
        details: PortDetails = .none,
        routing: PortRouting.Changes = .none,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        let single = SinglePort(number, pin: pin, details: details, routing: routing)
        guard let gaining = ocn ?? request.caller.carrier else { throw .rejected(.field(.missingOCN)) }
        return try await self.request([single], to: gaining, isSimple: isSimple, request)[0].get()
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

    /// Transfers a number to another carrier immediately. Only the number's current carrier or a system administrator
    /// can make the transfer.
    package func handOver(
        _ number: TelephoneNumber,
        to ocn: OCN,
        routing: PortRouting.Changes = .none,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        func command(_ request: RegistryRequest) async throws(RequestFailure) -> Command<NumberRecord> {
            let routing = try await prepared(routing, of: number, to: ocn, request)
            var handOver = HandOverNumber(
                context: records.context(request),
                number: number,
                gaining: ocn,
                gainingRecord: records.tables.ocn(ocn)?.record
            )
            handOver.routing = routing
            handOver.overrulesCarrier = request.isApproved || request.caller.boundary?.isProposing == true
            return Command(key: RegisterKeys.key(number), decide: handOver.decide)
        }
        return try await records.refereed(request) { request in
            // The carrier may just have changed whether it takes such numbers.
            if !request.caller.administers(ocn) {
                await records.ask(for: [RegisterKeys.key(ocn)], isUrgent: true)
            }
            return try await records.deciding(about: number) { try await records.run(command(request)) }
        } orPropose: { request in
            // The gaining carrier would see what the number keeps in a port.
            if records.showsUnwrittenRecords { throw RequestFailure.rejected(.denied(.needsVote)) }
            if let edit = routing.changes.edits.first(where: { $0.field != .routingNumber }) {
                throw FieldError(
                    field: edit.name,
                    value: "",
                    rule: "can't be part of a proposal, which every company reads; set it after the transfer"
                )
            }
            return try await records.motion(to: .transfer(ocn, lrn: routing.routingNumber), command(request))
        }
    }

    /// Returns the business calendar for a number's location, which governs the deadlines of the number's port.
    /// Without a number, the zone is UTC.
    package func calendar(of number: TelephoneNumber?) -> BusinessCalendar { records.calendar(of: number) }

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
