import Numbering
import Replication
import Wire

/// Reverses mistaken ports, once both carriers agree or a system administrator decides.
public struct PortReversals: Sendable {
    let records: Records
    let ports: Ports

    var mergers: CarrierMergers { CarrierMergers(records: records) }

    // MARK: - Asking and answering

    /// Asks to reverse a number's latest port, or a whole port order. Numbers of an order that cannot be returned are
    /// skipped.
    ///
    /// If the other carrier has already asked, this request approves that one.
    package func request(
        _ subject: PortAddress,
        cause: PortReversalRecord.Cause,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<PortReversalRecord> {
        try await records.refereed(request) {
            try await self.request(subject, cause: cause, portedAt: nil, $0)
        } orPropose: { proposing in
            if (try? await completedPort(subject, caller: request.caller)) != nil {
                return try await motion(toReverse: subject, cause: cause, proposing)
            }
            // A company that has no side in the port learns only what its proposal tells everybody.
            if records.isDryRun { throw RequestFailure.rejected(.denied(.needsVote)) }
            do throws(RequestFailure) {
                return try await motion(toReverse: subject, cause: cause, proposing)
            } catch {
                guard case .rejected = error else { throw error }
                return nil
            }
        }
    }

    /// With `portedAt`, only the port of that time is reversed.
    func request(
        _ subject: PortAddress,
        cause: PortReversalRecord.Cause,
        portedAt: Timestamp?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<PortReversalRecord> {
        let caller = request.caller
        try refuse(denial(of: caller))
        let context = records.context(request)
        func command(_ id: Identifier, _ port: CompletedPort) -> RequestReversal {
            RequestReversal(context: context, id: id, subject: subject, cause: cause, port: port, policy: ports.policy)
        }
        func entry(in reversal: Versioned<PortReversalRecord>) -> RequestRing.Entry? {
            reversal.record.requests.entry(for: request.id, of: context.requester)
        }
        /// Applies the request to a reversal that exists.
        func join(_ reversal: Versioned<PortReversalRecord>) async throws(RequestFailure) -> Versioned<
            PortReversalRecord
        > {
            let (record, earlier) = (reversal.record, entry(in: reversal))
            if earlier?.version == 1 {
                let key = RegisterKeys.key(portReversal: record.id)
                let latest = try await carriedOut(records.run(key, command(record.id, record.port).decide))
                return try await records.shown(latest, at: key, to: request)
            }
            guard earlier != nil || record.state == .requested && !record.isRequested(by: caller) else {
                return await carriedOut(Versioned(record, version: reversal.version, isReplay: true))
            }
            return try await answer(record.id, .approve, RegistryRequest(id: request.id, caller: caller))
        }

        // On a retry, the numbers may have moved on, so only the reversal's record shows what the request did.
        var known = await reversals(about: subject, caller: caller)
        if let twin = twin(of: subject) { known += await reversals(about: twin, caller: caller) }
        if let own = known.first(where: { entry(in: $0) != nil }) { return try await join(own) }
        let (port, numbers) = try await completedPort(subject, caller: caller)
        guard portedAt ?? port.portedAt == port.portedAt else {
            throw .invalid("number", rule: "has been ported again since the proposal")
        }
        // A request that an earlier release stored has an ID of another kind.
        if let open = known.first(where: { $0.record.port == port && $0.record.isOpen(at: records.now) }) {
            return try await join(open)
        }
        if caller.enforcedBoundary != nil,
            known.map(\.record).contains(where: {
                $0.port == port && $0.state == .declined && $0.isRequested(by: caller)
            })
        {
            throw .rejected(.denied(.needsVote))
        }
        var ask = command(id(of: subject, port, numbers, attempt: 0), port)
        if case .refuse(let refusal) = ask.decide(current: nil, version: 0) { throw .rejected(refusal) }
        // Both carriers' requests get the same ID, so consensus decides which one asks and which one agrees.
        for attempt in 0... {
            ask.id = id(of: subject, port, numbers, attempt: attempt)
            let key = RegisterKeys.key(portReversal: ask.id)
            if let closed = local(ask.id), !closed.record.isOpen(at: records.now), entry(in: closed) == nil {
                continue
            }
            let other: Versioned<PortReversalRecord>
            if let found = try await records.latest(key, as: PortReversalRecord.self) {
                other = found
            } else {
                do throws(RequestFailure) {
                    return try await place(ask, numbers)
                } catch {
                    // The other carrier may have been faster.
                    guard error.refusal != nil, let found = try await records.latest(key, as: PortReversalRecord.self)
                    else { throw error }
                    other = found
                }
            }
            if other.record.isOpen(at: records.now) || entry(in: other) != nil { return try await join(other) }
        }
        throw .unknown
    }

    /// Returns the ID for a request that follows `attempt` closed requests to reverse the same port.
    private func id(of subject: PortAddress, _ port: CompletedPort, _ numbers: [TelephoneNumber], attempt: Int)
        -> Identifier
    {
        // The losing carrier is left out, because a merger can change it between the two requests.
        let name = "\(numbers.count == 1 ? .number(numbers[0]) : subject) \(port.firstGaining)"
        return Identifier(hashing: "port reversal \(name) \(port.portedAt.millisecondsSinceEpoch) \(attempt)")
    }

    /// An order with one number can be reversed under either name. This returns the other one.
    private func twin(of subject: PortAddress) -> PortAddress? {
        func only(in id: Identifier) -> TelephoneNumber? {
            ports.portOrderBook.localPortOrder(id).flatMap { $0.count == 1 ? $0.numbers.first : nil }
        }
        switch subject {
        case .order(let id): return only(in: id).map { .number($0) }
        case .number(let number):
            return records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record.port?.order.flatMap {
                only(in: $0) == number ? .order($0) : nil
            }
        }
    }

    /// Stores a new request for those of the numbers that can be returned.
    private func place(_ ask: RequestReversal, _ numbers: [TelephoneNumber]) async throws(RequestFailure) -> Versioned<
        PortReversalRecord
    > {
        let (returnable, skipped) = try await sorted(numbers, of: ask.port)
        var ask = ask
        (ask.numbers, ask.skipped) = (returnable, skipped)
        if case .write(let reversal) = ask.decide(current: nil, version: 0), reversal.state == .approved {
            try await requireRoutes(forReturning: returnable, ask.port)
        }
        return try await carriedOut(records.run(RegisterKeys.key(portReversal: ask.id), ask.decide))
    }

    /// Approves, declines or withdraws a request. An approved reversal is carried out before this method returns, or
    /// else by any node shortly afterward.
    package func answer(
        _ id: Identifier,
        _ step: AnswerReversal.Step,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<PortReversalRecord> {
        try await records.refereed(request) {
            try await give(step, to: id, $0)
        } orPropose: { request in
            guard step == .approve,
                let asked = try await records.read(RegisterKeys.key(portReversal: id), as: PortReversalRecord.self),
                let subject = asked.subject
            else { return nil }
            return try await motion(toReverse: subject, cause: asked.cause, request)
        }
    }

    /// An administrator turns to the other companies if it has no side in a port, approves its own request, or asks again
    /// after a refusal.
    private func motion(toReverse subject: PortAddress, cause: PortReversalRecord.Cause, _ request: RegistryRequest)
        async throws(RequestFailure) -> Motion
    {
        let (port, numbers) = try await completedPort(subject, caller: request.caller)
        let end = port.reversibleUntil(ports.policy)
        guard records.now < end else { throw .rejected(.portTooLate(since: end)) }
        let returnable = try await sorted(numbers, of: port).returnable
        try await requireRoutes(forReturning: returnable, port)
        let (refusals, impact) = await trial(ofReturning: returnable, port)
        guard refusals != nil else { throw .unavailable(.noQuorum) }
        return Motion(
            act: .reverse(subject, cause, portedAt: port.portedAt),
            preview: [
                .init("carrier", old: records.title(of: port.gaining), new: records.title(of: port.losing)),
                .init("numbers", new: "\(returnable.count)"), .init("reason", new: cause.sentence),
            ] + impact.preview
        )
    }

    private func give(_ step: AnswerReversal.Step, to id: Identifier, _ request: RegistryRequest)
        async throws(RequestFailure) -> Versioned<PortReversalRecord>
    {
        try refuse(denial(of: request.caller))
        let key = RegisterKeys.key(portReversal: id)
        let answer = AnswerReversal(context: records.context(request), step: step)
        // Refuse an approval that would return nothing, so that the request stays open while an obstacle is removed.
        if step == .approve, let entry = try? await records.latest(key, as: PortReversalRecord.self),
            case .write = answer.decide(current: entry.record, version: entry.version)
        {
            let returnable: [TelephoneNumber]
            do throws(RequestFailure) {
                returnable = try await sorted(entry.record.numbers, of: entry.record.port).returnable
            } catch {
                await closeObsoleteRequests(about: entry.record.port)
                throw error
            }
            try await requireRoutes(forReturning: returnable, entry.record.port)
        }
        return try await records.shown(carriedOut(records.run(key, answer.decide)), at: key, to: request)
    }

    /// Returns the port that a reversal of `subject` would undo, and the numbers that it ported.
    private func completedPort(_ subject: PortAddress, caller: Caller) async throws(RequestFailure) -> (
        port: CompletedPort, numbers: [TelephoneNumber]
    ) {
        let (stored, numbers, state, denial): (CompletedPort?, [TelephoneNumber], PortState, Refusal?)
        switch subject {
        case .order(let id):
            let order = try await PortRecord.latest(id, in: records).record
            (stored, numbers, state) = (CompletedPort(order, at: records.now), order.numbers, order.state.portState)
            denial = order.isReadable(by: caller) ? nil : .notFound
        case .number(let number):
            // Store a port that is due, so that its notices go out even if it is reversed at once.
            _ = try? await ports.numbers.held(number)
            guard let record = try await latest([number])[0], !record.isAvailable(at: records.now) else {
                throw .rejected(.notAssigned)
            }
            (stored, numbers, state) = (CompletedPort(record.port), [number], record.portState)
            denial = record.shows(.port, to: caller) ? nil : .notHolder
        }
        guard let stored else { throw .rejected(denial ?? .portState(state)) }
        let port = try await succeeded(stored, numbers)
        if let denial, ![port.losing, port.gaining].contains(where: { caller.isCarrier($0) || caller.administers($0) })
        {
            throw .rejected(denial)
        }
        return (port, numbers)
    }

    /// Returns a port with each carrier's successor in its place, if all of the numbers have the same one. A
    /// running merger does that itself.
    private func succeeded(_ stored: CompletedPort, _ numbers: [TelephoneNumber]) async throws(RequestFailure)
        -> CompletedPort
    {
        var port = stored
        for side in [\CompletedPort.losing, \.gaining] {
            let carrier = port[keyPath: side]
            guard let chains = try? await mergers.successions(at: port, of: numbers.map { ($0, carrier) }) else {
                throw .unavailable(.noQuorum)
            }
            let successors = Set(chains.map { $0.last { $0.state != .running }?.scope.target ?? carrier })
            if successors.count == 1, let successor = successors.first, successor != port.losing {
                port[keyPath: side] = successor
            }
        }
        return port
    }

    /// Returns the numbers' records from a quorum read, each with its latest port that did not fail.
    private func latest(_ numbers: [TelephoneNumber]) async throws(RequestFailure) -> [NumberRecord?] {
        var found = try await ports.portOrderBook.latest(numbers).map { $0?.settled(at: records.now) }
        for case (let index, let record?) in found.enumerated() where record.mayHideLastPort {
            found[index] = record.recalling(await Tenures.read(RegisterKeys.key(record.number), in: records).lastPort)
        }
        return found
    }

    /// Sorts numbers into those that can be returned and those that cannot. If none can, it throws the reason.
    private func sorted(
        _ numbers: [TelephoneNumber],
        of port: CompletedPort
    ) async throws(RequestFailure) -> (returnable: [TelephoneNumber], skipped: [String: [TelephoneNumber]]) {
        try await records.deciding(for: port.losing) {
            let found = try await latest(numbers)
            let (losing, now) = (records.tables.ocn(port.losing)?.record, records.now)
            var returnable: [TelephoneNumber] = []
            var skipped: [String: [TelephoneNumber]] = [:]
            var first: Refusal?
            for (number, record) in zip(numbers, found) {
                guard let obstacle = record == nil ? .notAssigned : record?.obstacle(toReversing: port, losing, at: now)
                else {
                    returnable.append(number)
                    continue
                }
                skipped[obstacle.code, default: []].append(number)
                first = first ?? obstacle
            }
            guard !returnable.isEmpty else { throw first ?? Refusal.notFound }
            return (returnable, skipped)
        }
    }

    // MARK: - Reading

    /// Returns a reversal from a quorum read. Its two carriers, system administrators and auditors can read it.
    package func show(_ id: Identifier, caller: Caller) async throws(RequestFailure) -> Versioned<PortReversalRecord> {
        try records.authorize(.listPorts, caller: caller, resource: .init(ocn: caller.ocn))
        return try await records.existing(RegisterKeys.key(portReversal: id)) { $0.isReadable(by: caller) }
    }

    /// Lists a carrier's reversals from the local replica, newest first. `ocn` defaults to the caller's carrier, or to
    /// all carriers for a system administrator.
    package func list(
        of ocn: OCN? = nil,
        after last: Identifier? = nil,
        limit: Int,
        caller: Caller
    ) async throws(RequestFailure) -> Page<Versioned<PortReversalRecord>, Identifier> {
        let ocn = ocn ?? caller.ocn
        try records.authorize(.listPorts, caller: caller, resource: .init(ocn: ocn))
        let limit = max(1, min(limit, records.limits.pageSize))
        let prefix = RegistryIndex.reversals(of: ocn)
        let after = last.flatMap(local).flatMap { entry in
            RegistryIndex.reversalRows(of: entry.record, version: entry.version).first { $0.starts(with: prefix) }
        }
        let rows = await records.registers.scan(index: prefix, after: after).first(limit + 1) { row in
            caller.enforcedBoundary == nil || entries([row]).contains { $0.record.isReadable(by: caller) }
        }
        let items = entries(rows.prefix(limit))
        let next = rows.count > limit ? items.last?.record.id : nil
        return Page(items: items, next: next, asOf: records.now)
    }

    /// Returns the latest reversals of a number or a port order that the caller can see, newest first.
    package func reversals(about subject: PortAddress, caller: Caller) async -> [Versioned<PortReversalRecord>] {
        await reversals(about: subject).filter { $0.record.isReadable(by: caller) }
    }

    func entries(_ rows: some Sequence<[UInt8]>) -> [Versioned<PortReversalRecord>] {
        rows.compactMap(RegistryIndex.trailingID).compactMap(local)
    }

    private func local(_ id: Identifier) -> Versioned<PortReversalRecord>? {
        records.local(RegisterKeys.key(portReversal: id))
    }

    private func denial(of caller: Caller) -> Refusal? {
        records.denial(of: .reversePort, caller: caller, resource: .init(ocn: caller.ocn))
    }
}
