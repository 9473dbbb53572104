import Algorithms
import Numbering
import Replication
import Synchronization
import Wire

/// Background work for port orders: binding numbers to their orders, closing the orders on time and copying each
/// step to the numbers' records. Any live node can do this work, and the work is idempotent.
extension PortOrders {
    private static let ordersAtOnce: Int = 100
    /// The most numbers of an order that shares a step with others.
    private static let smallOrder: Int = 100

    package var progress: BackgroundTask {
        var options = BackgroundTask.Options(every: .milliseconds(500), concurrency: 8, batchSize: Self.ordersAtOnce)
        options.isSlow = { item in
            guard let order = item.record(as: PortRecord.self) else { return true }
            return order.state == .placing || order.allNumbers.count > Self.smallOrder
        }
        return BackgroundTask(
            "port-orders",
            on: records,
            options,
            list: .index(RegistryIndex.duePortOrders, through: { RegistryIndex.duePortOrders(through: $0) }) { row in
                RegistryIndex.portOrder(of: row).map { RegisterKeys.key(portOrder: $0) }
            },
            due: { item in
                guard let order = item.record(as: PortRecord.self), let time = RegistryIndex.nextStep(of: order)
                else { return nil }
                return Due(since: time, by: .inTurn(order.id.low))
            },
            batch: { [self] items in
                let ids = items.filter { !isBeingBound($0) }.compactMap { RegisterKeys.portOrder($0.key) }
                return await advance(ids.uniqued(on: \.self))
            }
        )
    }

    /// Migrates the orders of earlier releases, once for each store. They neither copied approvals and due dates to the
    /// numbers nor marked the order as needing it.
    func copyOpenOrdersOnce() async {
        let note: [UInt8] = NotePrefix.copiedOrders.bytes
        guard await records.stored.scan(notes: note).first(1).isEmpty else { return }
        while (try? await Task.sleep(for: .milliseconds(500))) != nil {
            guard records.isReady, records.isCurrent, await copyOpenOrders(), records.hasRoom else { continue }
            return await records.stored.replaceNotes([], with: [note])
        }
    }

    /// Brings the numbers of all open orders up to date.
    ///
    /// - Returns: Whether all the numbers are now up to date.
    package func copyOpenOrders() async -> Bool {
        guard records.isTimeCertain else { return false }
        let prefix = RegistryIndex.portOrders(.gaining, isEnded: false, of: nil)
        for await rows in records.registers.scan(index: prefix).whole {
            for part in rows.compactMap(RegistryIndex.portOrder).chunks(ofCount: Self.ordersAtOnce) {
                let orders = part.compactMap {
                    records.local(RegisterKeys.key(portOrder: $0), as: PortRecord.self)?.record
                }
                let placed = orders.filter { $0.state != .placing }
                // A stale order is safe here, because a number never goes back to an earlier step of its order.
                guard await portOrderBook.settle(placed.map { ($0.numbers, $0) }).isEmpty else { return false }
            }
        }
        return true
    }

    /// Whether the node that placed an order is still at work. On a busy cluster, helping it would only add to the load.
    private func isBeingBound(_ item: WorkItem) -> Bool {
        guard let order = item.record(as: PortRecord.self), order.state == .placing,
            !order.isOvertaken(by: records.now)
        else { return false }
        return binding.withLock { $0.contains(order.id) }
            || Turns(records).turn(for: Due(since: order.placedAt, by: .owner(order.provenance.node))) == nil
    }

    /// Advances orders as far as is currently possible.
    private func advance(_ ids: [Identifier]) async -> [RegisterKey: Setback] {
        var setbacks: [RegisterKey: Setback] = [:]
        var loose: [Versioned<PortRecord>] = []
        // Reading an order also records its time-based transitions.
        for (id, answer) in zip(ids, await PortRecord.latest(ids, in: records)) {
            setbacks[RegisterKeys.key(portOrder: id)] = await Setback.of {
                let entry = try answer.get()
                if entry.record.state == .placing {
                    _ = try await records.deciding(confirming: []) { try await bind(entry) }
                } else if entry.record.hasLooseEnds {
                    loose.append(entry)
                }
            }
        }
        return setbacks.merging(await tidy(loose)) { $1 }
    }

    /// Binds a placed order's numbers and sends the request to the losing carrier. Returns the resulting order.
    func bind(_ entry: Versioned<PortRecord>) async throws -> Versioned<PortRecord> {
        let order = entry.record
        guard order.state == .placing else { return entry }
        binding.withLock { _ = $0.insert(order.id) }
        defer { binding.withLock { _ = $0.remove(order.id) } }
        let unbound = try await bindNumbers(of: order)
        let ask = AdvancePortOrder(context: records.context(records.ownRequest), step: .ask(without: unbound))
        let next = try await records.run(RegisterKeys.key(portOrder: order.id), ask.decide)
        // Another node may have settled the numbers that left the order before this one bound them.
        let left = Set(order.asked).subtracting(next.record.numbers).subtracting(unbound.values.joined())
        _ = await portOrderBook.settle([(left.sorted(), next.record)])
        // An order with a PIN is already approved.
        await portOrderBook.settleFirst(next.record.agreed, under: next.record)
        return next
    }

    /// Returns the numbers that could not be bound, by the code of their obstacle.
    ///
    /// Each number records the gaining carrier's default LRN. One that has neither that nor a route from the order relies on
    /// other records, so it takes a turn, and stays out if its route has gone since the order was checked.
    private func bindNumbers(of order: PortRecord) async throws -> [String: [TelephoneNumber]] {
        let carrier: OCNRecord? = records.tables.ocn(order.gaining)?.record
        let relying = ports.routes.lackingDefault(order.asked, at: carrier).filter { !order.routing.routes($0) }
        return try await RouteClaims(records: records).holding(RouteScope(relying: relying, on: order.gaining)) {
            let unrouted = try await PortRouteCheck(of: relying, to: order.gaining, ports.routes)
                .unrouted(relying, with: order.routing)
            var bind = BindNumber(
                context: records.context(records.ownRequest),
                order: order,
                gainingRecord: carrier,
                policy: ports.policy
            )
            bind.plan = order.asked.first.flatMap(records.tables.policy.plan(of:))
            var unbound: [String: [TelephoneNumber]] = [:]
            for part in order.asked.chunks(ofCount: Records.batchSize) {
                let commands = part.map { number in
                    if order.hasIdleNumbers {
                        bind.unregistered = records.unregistered(number, wantedBy: order.gaining)
                    }
                    let refusal: Refusal? =
                        unrouted.isSortedAndContains(number)
                        ? RouteGuard.refusal(porting: [number], to: order.gaining) : nil
                    return Command<NumberRecord>(key: RegisterKeys.key(number)) { [bind] in
                        bind.decide(current: $0, version: $1)
                    }.refusing { _, _ in refusal }
                }
                for case (let number, .other(let answer)) in zip(part, await records.runInBulk(commands)) {
                    guard let failure = answer.failure else { continue }
                    guard let refusal = try? answer.finalRefusal() else { throw failure }
                    unbound[refusal.isAboutRouting ? PortRemoval.noRoute : refusal.code, default: []].append(
                        number
                    )
                }
            }
            return unbound
        }
    }

    /// Writes each order's latest step to the records of its numbers.
    private func tidy(_ entries: [Versioned<PortRecord>]) async -> [RegisterKey: Setback] {
        // Decide this first: a due date may pass while the numbers are being updated.
        let atLastStep = entries.filter { $0.record.state != .moving || $0.record.dueAt <= records.now }
        let unfinished = await portOrderBook.settle(entries.map { ($0.record.allNumbers, $0.record) })
        var setbacks: [RegisterKey: Setback] = [:]
        for id in unfinished {
            setbacks[RegisterKeys.key(portOrder: id)] = .temporary("some numbers could not be updated yet")
        }
        let commands = atLastStep.filter { !unfinished.contains($0.record.id) }.map { entry in
            let tidy = AdvancePortOrder(
                context: records.context(records.ownRequest),
                step: .tidy(version: entry.version)
            )
            return Command(key: RegisterKeys.key(portOrder: entry.record.id), decide: tidy.decide)
        }
        for (command, answer) in zip(commands, await records.run(oneOrMore: commands)) {
            // A refusal means that the order has changed in the meantime.
            do { _ = try answer.finalRefusal() } catch { setbacks[command.key] = error }
        }
        return setbacks
    }
}
