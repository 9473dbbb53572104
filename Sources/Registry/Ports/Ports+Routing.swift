import Numbering
import Replication
import Wire

/// Changes the routing that numbers get at the instant of their port.
extension Ports {
    /// Changes the routing of a number's pending port. If the port is part of an order, this changes the number's own
    /// values in the order.
    public func setRouting(
        of number: TelephoneNumber,
        _ changes: PortRouting.Changes,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<NumberRecord>> {
        let present = await numbers.held(number)
        guard case .done(let entry, _) = present else { return present }
        if let order = entry.record.boundOrder {
            return await throughOrder(number, request) {
                await self.setRouting(ofOrder: order, .init(numbers: [number: changes]), $0)
            }
        }
        return await prepared(changes, of: number, to: entry.record.port?.gaining, request).flatMap { changes in
            let set = SetPortRouting.OfNumber(context: records.context(request), changes: changes)
            return await records.run(RegisterKeys.key(number), set.decide)
        }
    }

    /// Whether the caller could change the routing of a port that was just read.
    public func allowsRouting(of entry: Versioned<NumberRecord>, caller: Caller) -> Bool {
        let refusal = records.refusal(for: caller, on: entry) {
            SetPortRouting.OfNumber(context: records.context($0), changes: .none).decide
        }
        guard case .portOrdered(let id) = refusal else { return refusal == nil }
        return orderBook.localPortOrder(id).map { records.now < $0.closesAt } ?? false
    }

    func setRouting(
        ofOrder id: Identifier,
        _ changes: PortOrderRouting.Changes,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<PortOrderRecord>> {
        await PortOrderRecord.latest(id, in: records).flatMap { entry in
            let isRetry = entry.record.requests.entry(for: request.id, of: Requester(request.caller)) != nil
            return await prepared(
                changes,
                like: entry.record.numbers.first,
                to: entry.record.gaining,
                isRetry: isRetry,
                request.caller
            )
        }.flatMap { (changes: PortOrderRouting.Changes) in
            let set = SetPortRouting.OfOrder(context: records.context(request), changes: changes)
            let command = Command<PortOrderRecord>(key: RegisterKeys.key(portOrder: id)) { current, version in
                let decision = set.decide(current: current, version: version)
                guard case .write(let order) = decision else { return decision }
                return order.refusalOfRouting(replacing: current?.routing ?? .none).map { .refuse($0) } ?? decision
            }
            return await records.run(command).map { $0.visible(to: request.caller) }
        }
    }

    /// Returns changes that are ready for a command. `gaining` is `nil` if the number has no port.
    func prepared(
        _ changes: PortRouting.Changes,
        of number: TelephoneNumber,
        to gaining: OCN?,
        _ request: RegistryRequest
    ) async -> Answer<PortRouting.Changes> {
        guard let gaining, !changes.isEmpty else { return .done(changes, isReplay: false) }
        let isRetry = numbers.customers.isRetry(request, on: number)
        return await prepared(.init(common: changes), like: number, to: gaining, isRetry: isRetry, request.caller).map(
            \.common
        )
    }

    /// Returns changes that are ready for a command. A retry gets its first response even if its customer is gone, so
    /// its changes are passed on as they are. `number` is any of the ported numbers, if they are known.
    func prepared(
        _ changes: PortOrderRouting.Changes,
        like number: TelephoneNumber?,
        to gaining: OCN,
        isRetry: Bool,
        _ caller: Caller
    ) async -> Answer<PortOrderRouting.Changes> {
        guard changes != .none, !isRetry else { return .done(changes, isReplay: false) }
        // The write would be refused too, but only after a PIN has been tried.
        if let refusal = records.upgradeNeeded(for: .fourth) { return .rejected(refusal) }
        // The command refuses any other caller.
        guard caller.mayRoutePort(to: gaining) else { return .done(changes, isReplay: false) }
        do throws(FieldError) {
            let policy = records.tables.policy.numbering
            let plan = number.map(policy.plan) ?? policy.homePlan
            for lrn in changes.routingNumbers { try check(lrn, of: gaining, in: plan) }
            return .done(try await numbers.customers.naming(changes, at: gaining, for: caller), isReplay: false)
        } catch {
            return .rejected(.field(error))
        }
    }

    /// Refuses another carrier's LRN, such as the one in the losing carrier's export, which would keep the calls on the
    /// old switch. A carrier that uses a partner's switch has that LRN among its defaults.
    private func check(_ lrn: TelephoneNumber, of gaining: OCN, in plan: NumberingPlan?) throws(FieldError) {
        if let error = records.tables.policy.problem(ofLRN: lrn) { throw error }
        let route = routes.route(of: lrn)
        let holder = route.ocn ?? route.blockHolder ?? carrier(withPrefix: lrn)
        // Ten digits without a country code were read as +1, but may be a national number.
        let national = plan.flatMap {
            $0.code == 1 || lrn.nanp == nil ? nil : TelephoneNumber(digits: "\($0.code)" + lrn.digits.dropFirst())
        }
        guard holder != gaining, holder != nil || national.flatMap({ plan?.kind(of: $0) }) != nil else { return }
        guard records.tables.ocn(gaining)?.record.routing.uses(lrn) != true else { return }
        let cause = holder.map { "belongs to \($0)" } ?? "is not; an LRN outside +1 needs its country code"
        let rule = "must be an LRN of the gaining carrier, but \(lrn) \(cause)"
        throw FieldError(field: NumberField.routingNumber.name, value: lrn.description, rule: rule)
    }

    /// A routing prefix is in no block, so only the carriers' defaults say whose it is.
    private func carrier(withPrefix lrn: TelephoneNumber) -> OCN? {
        let forms = records.tables.policy.numbering.plan(of: lrn)?.routingForms ?? []
        guard RoutingPrefix(lrn, forms: forms) != nil else { return nil }
        return records.tables.ocns.first { $0.record.isActive && $0.record.routing.uses(lrn) }?.record.ocn
    }
}

extension PortOrderRecord {
    /// The maximum size of a new order's record, which leaves room for later changes.
    static let byteLimit = 48 << 10

    /// Refuses a routing that makes the record too large, unless it takes no more room than `former` did.
    func refusalOfRouting(replacing former: PortOrderRouting) -> Refusal? {
        let size = content(over: nil).count
        var before = self
        before.routing = former
        guard size > Self.byteLimit, size > before.content(over: nil).count else { return nil }
        let rule =
            "has too many different values for one order, which would take \((size + 1_023) >> 10) KiB and can have "
            + "\(Self.byteLimit >> 10); split the numbers into several orders with the same due date"
        return .field(FieldError(field: "numberRouting", value: "", rule: rule))
    }
}
