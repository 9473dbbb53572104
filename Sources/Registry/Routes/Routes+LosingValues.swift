import Numbering
import Wire

extension Routes {
    /// Ignores the numbers' present LRNs, SIP addresses and customers in an order's rows. The list is often the losing
    /// carrier's export, and those values would keep the calls on its switch.
    package func withoutLosingValues(_ asked: PortOrderRouting.Changes, gaining: OCN) async -> PortOrderRouting.Changes
    {
        var changes = asked
        var users: [TelephoneNumber: [OCN]] = [:]
        for (number, row) in asked.numbers {
            // A node that lags behind the export misses a new address, which the order's response then shows.
            guard
                let record = records.local(RegisterKeys.key(number), as: NumberRecord.self).map({ settled($0.record) }),
                let losing = record.ocn
            else { continue }
            let routing = row.applied(to: .none)
            if routing.customer?.ocn == losing { changes.numbers[number]?.ignore(.customer) }
            changes.numbers[number]?.ignore(addresses: record.reachability.map(\.uri))
            guard let lrn = routing.routingNumber else { continue }
            if users[lrn] == nil { users[lrn] = await rule(for: lrn, at: gaining, routing: number)?.users }
            let known = users[lrn, default: []]
            if !known.contains(gaining), known.contains(losing) || route(of: record).lrn == lrn {
                changes.numbers[number]?.ignore(.routingNumber)
            }
        }
        return changes
    }
}
