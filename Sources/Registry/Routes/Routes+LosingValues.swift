import Numbering
import Paxos
import Wire

extension Routes {
    /// Ignores the numbers' present LRNs, SIP addresses and customers in an order's rows. The list is often the losing
    /// carrier's export, and those values would keep the calls on its switch.
    package func withoutLosingValues(_ asked: PortOrderRouting.Changes, gaining: OCN) async -> PortOrderRouting.Changes
    {
        var changes = asked
        var rules: [TelephoneNumber: LRNRule] = [:]
        for (number, row) in asked.numbers {
            // A node that lags behind the export misses a new address, which the order's response then shows.
            guard
                let record = records.local(RegisterKeys.key(number), as: NumberRecord.self).map({ settled($0.record) }),
                let losing = record.ocn
            else { continue }
            let routing = row.applied(to: .none)
            if routing.customer?.ocn == losing { changes.numbers[number]?.ignore(.customer) }
            if !routing.reachability.isEmpty {
                let used = await earlierAddresses(of: number, at: losing) + record.reachability.map(\.uri)
                changes.numbers[number]?.ignore(addresses: used)
            }
            guard let lrn = routing.routingNumber else { continue }
            if rules[lrn] == nil { rules[lrn] = await rule(for: lrn, at: gaining, routing: number) }
            // Getting the block that an LRN is in doesn't give the gaining carrier that switch.
            if let rule = rules[lrn], !rule.operators.contains(gaining),
                rule.users.contains(losing) || route(of: record).lrn == lrn
            {
                changes.numbers[number]?.ignore(.routingNumber)
            }
        }
        return changes
    }

    /// The SIP addresses in a number's latest versions at a carrier, because an export can be older than the last change.
    private func earlierAddresses(of number: TelephoneNumber, at carrier: OCN) async -> [String] {
        let key = RegisterKeys.key(number)
        guard let last = records.registers.local(key)?.version.number, last > 1 else { return [] }
        let versions = await records.registers.history(key, max(last, 17) - 16...last - 1).compactMap {
            NumberRecord(content: $0.content)
        }
        // A number that a carrier is winning back may still have that carrier's address in the version of its port.
        let foreign = versions.filter { $0.ocn != carrier }.flatMap(\.reachability).map(\.uri)
        return versions.flatMap(\.reachability).map(\.uri).filter { !foreign.contains($0) }
    }
}
