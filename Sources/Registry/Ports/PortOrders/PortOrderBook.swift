import Algorithms
import Numbering
import Replication
import Wire

/// Resolves the state of numbers that are bound to port orders.
public final class PortOrderBook: Sendable {
    /// How many of an order's numbers get its latest step while the caller waits.
    private static let firstCount: Int = 500

    let records: Records
    let references = KnownPortOrderReferences()
    /// A cache of the port orders that contain recently accessed numbers.
    private let known = KnownPortOrders()

    init(records: Records) {
        self.records = records
    }

    // MARK: - Quorum reads

    /// Returns the current state of a number that is bound to an order, for display. Any effect of the order is first
    /// written to the number's record.
    func settled(
        _ entry: Versioned<NumberRecord>,
        under id: Identifier
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        let order = try await PortRecord.latest(id, in: records).record
        let settle = SettleNumber(context: records.context(records.ownRequest), order: order)
        let key = RegisterKeys.key(entry.record.number)
        let settled =
            settle.isDone(for: entry.record) || records.forks.freezes(key)
            ? entry : try await records.attempt(Command(key: key, decide: settle.decide))
        return settled.map { $0.showing(order) }
    }

    /// Returns the numbers' records from a quorum read.
    func latest(_ numbers: [TelephoneNumber]) async throws(RequestFailure) -> [NumberRecord?] {
        var found: [NumberRecord?] = []
        found.reserveCapacity(numbers.count)
        for part in numbers.chunks(ofCount: Records.batchSize) {
            let commands = part.map { number in
                Command<NumberRecord>(key: RegisterKeys.key(number)) { current, _ in
                    current.map { .repeated($0) } ?? .refuse(.notAssigned)
                }
            }
            for answer in await records.dryRun(commands) {
                found.append(answer.refusal == .notAssigned ? nil : try answer.get().record)
            }
        }
        return found
    }

    /// Returns the caller's customer if all of the numbers belong to it, and `nil` otherwise.
    func customer(of numbers: [TelephoneNumber]?, for caller: Caller) async -> CustomerID? {
        guard caller.role == .customer, let numbers, !numbers.isEmpty else { return nil }
        for part in numbers.chunks(ofCount: Records.batchSize) {
            guard let found = try? await records.read(part.map { RegisterKeys.key($0) }, as: NumberRecord.self),
                found.allSatisfy({ $0.map { caller.isServed(with: $0) } ?? false })
            else { return nil }
        }
        return caller.customer
    }

    /// Writes each order's latest step to the numbers that were bound to it.
    ///
    /// Nodes that do this work concurrently start at different positions in the list and skip numbers that are already
    /// done.
    ///
    /// - Returns: The orders whose numbers may not all be up to date.
    func settle(_ orders: [(numbers: [TelephoneNumber], order: PortRecord)]) async -> Set<Identifier> {
        let steps = orders.map { SettleNumber(context: records.context(records.ownRequest), order: $0.order) }
        let numbers = orders.indices.flatMap { index in orders[index].numbers.map { (number: $0, step: index) } }
        let start = numbers.count * (records.voters.firstIndex(of: records.node) ?? 0) / max(records.voters.count, 1)
        let rotated = numbers[start...] + numbers[..<start]
        var unfinished: Set<Identifier> = []
        for part in rotated.chunks(ofCount: Records.batchSize) {
            let writes = part.compactMap { number, step -> (step: Int, command: Command<NumberRecord>)? in
                guard !unfinished.contains(orders[step].order.id) else { return nil }
                let (key, settle) = (RegisterKeys.key(number), steps[step])
                if let known = records.local(key, as: NumberRecord.self), settle.isDone(for: known.record) {
                    return nil
                }
                return (step, records.forks.guarding(Command(key: key, decide: settle.decide)))
            }
            let outcomes = await records.outcomes(of: writes.map(\.command))
            for ((step, command), outcome) in zip(writes, outcomes) {
                if case .chosen = outcome { continue }
                // A contended, forked or unreadable number holds up only its own order.
                do { _ = try command.answer(outcome).finalRefusal() } catch { unfinished.insert(orders[step].order.id) }
            }
            // Without a quorum, each further part would only wait for its timeout.
            if !unfinished.isEmpty, !records.status.isQuorumReachable { return Set(orders.map(\.order.id)) }
        }
        return unfinished
    }

    /// Writes a step that was just taken to the first of the numbers that it affects, so that the caller's next list
    /// shows the step. Background work updates the remaining numbers.
    func settleFirst(_ numbers: some Sequence<TelephoneNumber>, under order: PortRecord) async {
        await settleFirst([(Array(numbers), order)])
    }

    func settleFirst(_ orders: [(numbers: [TelephoneNumber], order: PortRecord)]) async {
        _ = await settle(orders.filter(\.order.hasLooseEnds).map { (Array($0.prefix(Self.firstCount)), $1) })
    }

    // MARK: - Local reads

    /// Returns a number's current state from the local replica, for routing queries. The lookup needs no quorum, and
    /// reads a port order at most once per second.
    func localNumber(_ key: RegisterKey, at now: Timestamp) -> NumberRecord? {
        records.localForRouting(key, as: NumberRecord.self).map { locallySettled($0, at: now) }
    }

    /// Returns a record with the effects of its port up to `now`, as far as the local replica knows its order.
    func locallySettled(_ record: NumberRecord, at now: Timestamp) -> NumberRecord {
        let record = record.settled(at: now)
        guard let id = record.boundOrder, let order = localPortOrder(id) else { return record }
        return record.settled(at: now, under: order)
    }

    /// Returns a port order from the local replica. The result may be cached briefly.
    func localPortOrder(_ id: Identifier) -> PortRecord? {
        known.order(id) { records.localForRouting(RegisterKeys.key(portOrder: id), as: PortRecord.self) }
    }
}
