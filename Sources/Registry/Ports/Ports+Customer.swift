import Algorithms
import Numbering
import Wire

/// The bulk actions that a customer's users can apply to all of the customer's numbers.
extension Ports {
    /// The customer's numbers and pending ports, from this node's local replica. The ports include those of numbers that
    /// a merger has moved to another carrier.
    package func overview(of id: CustomerID, caller: Caller) async throws(RequestFailure) -> CustomerOverview {
        var overview = CustomerOverview()
        var ports: [String: PendingPort] = [:]
        var orders: [Identifier: PortRecord?] = [:]
        let now = records.now
        let isComplete = try await scanNumbers(of: id, caller) { stored in
            var record = stored.settled(at: now)
            var canStop = true
            if let orderID = record.boundOrder {
                // A port order can hold 20,000 numbers, so each order is decoded only once.
                let order: PortRecord? =
                    orders[orderID]
                    ?? records.local(RegisterKeys.key(portOrder: orderID), as: PortRecord.self)?.record
                    .settled(at: now)
                orders[orderID] = order
                if let order {
                    record = record.settled(at: now, under: order).showing(order)
                    canStop = order.state != .moving
                }
            }
            // Once a port is due, the number no longer belongs to the customer, even if no node has recorded the port
            // yet.
            guard caller.isServed(with: record) else { return }
            if record.customer == id {
                overview.numberCount += 1
                if record.locks.contains(.subscriberPort) { overview.lockedCount += 1 }
            }
            guard let port = record.port, port.isOpen else { return }
            ports[PendingPort.id(of: port, id), default: PendingPort(port, of: id, canStop: canStop)]
                .add(record.number, port)
        }
        overview.ports = ports.values.sorted { ($0.dueAt, $0.id) < ($1.dueAt, $1.id) }
        overview.isComplete = isComplete
        return overview
    }

    /// Cancels pending ports of the customer's numbers. Other customers' numbers stay in their orders.
    ///
    /// Every number is checked with a quorum read, so a port that this node has not heard of yet is stopped too. Pass
    /// the `id` of a `PendingPort` as `portID` to stop one port, or `nil` to stop all of them.
    ///
    /// Returns a result for each number that had a pending port, or an empty list if the port has already ended.
    /// Throws `notFound` if none of the customer's numbers has that port, for example because it has completed.
    package func stopPorts(
        of id: CustomerID,
        portID: String?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> [JobReport.Result] {
        let numbers = try await allNumbers(of: id, for: .cancelPort, request.caller)
        let context = context(forMany: request)
        // A number that the first attempt took out of an order can be in a newer port by the time of a retry.
        let removal = RegistryRequest(id: request.id.part(1), caller: request.caller)
        var stopped: Set<TelephoneNumber> = []
        for number in numbers where portID == nil {
            if await orders(of: number, remembering: removal).contains(where: { $1.record.port?.isOpen == false }) {
                stopped.insert(number)
            }
        }
        // A cancellation depends on neither the porting policy nor the business calendar.
        let cancel = ChangePort(context: context, step: .cancel, policy: policy, calendar: calendar(of: nil))
        let commands = numbers.map { number in
            Command<NumberRecord>(key: RegisterKeys.key(number)) {
                [isStopped = stopped.contains(number)] current, version in
                if isStopped, let current { return .repeated(current) }
                guard let port = current?.port, portID == nil || portID == PendingPort.id(of: port, id) else {
                    return .refuse(.portState(.idle))
                }
                return cancel.decide(current: current, version: version)
            }
        }
        let attempts = await runInParts(commands, on: numbers).filter {
            if case .rejected(.portState(.idle)) = $0.outcome { false } else { true }
        }
        guard portID == nil || !attempts.isEmpty else { throw .rejected(.notFound) }
        let pending = attempts.filter { if case .rejected(.portState) = $0.outcome { false } else { true } }
        let exit = PortOrderExit(portOrderBook, caller: request.caller, rememberedAs: removal.id)
        return await exit.cancel(blockedIn: pending)
    }

    /// Sets or lifts the customer's port lock on all of its numbers. A lock also stops the numbers' pending ports and
    /// revokes their PINs.
    package func setLocks(
        of id: CustomerID,
        isLocked: Bool,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> [JobReport.Result] {
        let action: NumberAction = isLocked ? .lock(nil) : .unlock(nil)
        let all = try await allNumbers(of: id, for: isLocked ? .lockNumber : .unlockNumber, request.caller)
        let context = context(forMany: request)
        let commands = all.map { action.command(on: $0, context) }
        let results = await runInParts(commands, on: all)
        guard let exit = action.exit(portOrderBook, request.caller) else { return results }
        return await exit.rerun(commands, blockedIn: results)
    }

    /// Runs the commands in batches. Each batch has its own timeout, so on a busy cluster the action takes longer
    /// instead of ending with unknown outcomes.
    private func runInParts(
        _ commands: [Command<NumberRecord>],
        on numbers: [TelephoneNumber]
    ) async -> [JobReport.Result] {
        var results: [JobReport.Result] = []
        for part in commands.indices.chunks(ofCount: records.limits.pageSize) {
            results += await self.numbers.results(of: Array(commands[part]), on: Array(numbers[part]))
        }
        return results
    }

    /// Returns the command context for a request that changes many numbers. The expected version is dropped, because
    /// one version cannot apply to many records.
    private func context(forMany request: RegistryRequest) -> CommandContext {
        records.context(RegistryRequest(id: request.id, caller: request.caller))
    }

    private func allNumbers(
        of id: CustomerID,
        for operation: Numbering.Operation,
        _ caller: Caller
    ) async throws(RequestFailure) -> [TelephoneNumber] {
        try records.authorize(operation, caller: caller, resource: .init(ocn: id.ocn, customer: id))
        // The list is local, so it can lack a number that was just assigned to the customer. Each command checks that
        // its number still belongs to the customer.
        var all: [TelephoneNumber] = []
        let isComplete = try await scanNumbers(of: id, caller) { all.append($0.number) }
        if isComplete { return all }
        let rule = "exceed the limit of \(records.limits.customerNumbersPerRequest) per action; select fewer at a time"
        throw .invalid("numbers", rule: rule)
    }

    /// Visits the customer's numbers up to the limit of one request, including those that a merger has moved to another
    /// carrier. An action that the caller may not take there is then reported as refused, and not left out silently.
    ///
    /// - Returns: Whether all of the numbers were visited.
    private func scanNumbers(of id: CustomerID, _ caller: Caller, _ body: (NumberRecord) -> Void)
        async throws(RequestFailure) -> Bool
    {
        try records.authorize(.listOwnNumbers, caller: caller, resource: .init(customer: id))
        var room = records.limits.customerNumbersPerRequest
        for customer in caller.customers {
            var reader = caller
            (reader.ocn, reader.customer) = (customer.ocn, customer)
            var query = HoldingsQuery(limit: records.limits.pageSize)
            repeat {
                let page = try await numbers.list(query, caller: reader)
                for entry in page.items.prefix(room) where entry.record.state != .reserved { body(entry.record) }
                room -= page.items.count
                guard room >= 0 else { return false }
                query.after = page.next
            } while query.after != nil
        }
        return true
    }
}
