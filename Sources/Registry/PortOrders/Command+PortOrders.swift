import Numbering
import Replication
import Wire

/// Makes every command on a number account for the number's port order, so that commands need not know about orders.
extension Command {
    /// Runs the command. If it turns out to depend on a port order, reads that order and runs the command again.
    func runUnderOrder(in records: Records) async -> Answer<Versioned<Record>> {
        var answer = await records.attempt(under(nil, at: records.now))
        // A number can move to a different port order between attempts.
        for _ in 0..<3 {
            guard case .rejected(.portOrderUnread(let id)) = answer else { break }
            switch await PortOrderRecord.latest(id, in: records) {
            case .done(let order, _): answer = await records.attempt(under(order.record, at: records.now))
            case let other: return other.withoutValue() ?? answer
            }
        }
        return answer
    }

    /// Does the same for many commands.
    static func underOrders<Result>(
        _ commands: [Command],
        in records: Records,
        _ refusal: (Result) -> Refusal?,
        _ attempt: ([Command]) async -> [Result]
    ) async -> [Result] {
        let start = records.now
        var results = await attempt(commands.map { $0.under(nil, at: start) })
        var orders: [Identifier: PortOrderRecord] = [:]
        var open: [(index: Int, command: Command)] = []
        for (index, result) in results.enumerated() {
            guard case .portOrderUnread(let id) = refusal(result) else { continue }
            if orders[id] == nil, case .done(let order, _) = await PortOrderRecord.latest(id, in: records) {
                orders[id] = order.record
            }
            if let order = orders[id] { open.append((index, commands[index].under(order, at: records.now))) }
        }
        guard !open.isEmpty else { return results }
        for (entry, result) in zip(open, await attempt(open.map(\.command))) { results[entry.index] = result }
        return results
    }

    /// Wraps this command for one order. `order` is `nil` if the port order has not been read yet.
    func under(_ order: PortOrderRecord?, at now: Timestamp) -> Command {
        Command(key: key) { [decide] current, version in
            Record.decide(current, version, at: now, under: order, by: decide)
        }
    }
}

extension PortOrderRecord {
    /// Returns an order from a quorum read. Any time-based transitions that are due are written first, because they
    /// take effect only after they are written.
    static func latest(_ id: Identifier, in records: Records) async -> Answer<Versioned<PortOrderRecord>> {
        let key = RegisterKeys.key(portOrder: id)
        return await records.existing(key).flatMap { (entry: Versioned<PortOrderRecord>) in
            let isDue = entry.record.isOvertaken(by: records.now)
            // A node with a skewed clock cannot tell whether the numbers have been ported yet.
            guard records.isTimeCertain || !isDue && entry.record.state != .moving else { return .rejected(.clockOff) }
            guard isDue else { return .done(entry, isReplay: false) }
            return await records.run(
                key,
                AdvancePortOrder(context: records.context(records.ownRequest), step: .settle).decide
            )
        }
    }
}
