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
        // A node that lags behind the export misses a new address, which the order's response then shows.
        var known: [TelephoneNumber: NumberRecord] = [:]
        for number in asked.numbers.keys {
            known[number] = records.local(RegisterKeys.key(number), as: NumberRecord.self).map { settled($0.record) }
        }
        // A number may have left the carrier since the export, so the other rows also tell whose list this is.
        let losing = Set(known.values.compactMap(\.ocn)).subtracting([gaining])
        for (number, row) in asked.numbers {
            let (routing, record) = (row.applied(to: .none), known[number])
            if let ocn = routing.customer?.ocn, losing.contains(ocn) { changes.numbers[number]?.ignore(.customer) }
            if !routing.reachability.isEmpty, let record {
                let used = await earlierAddresses(of: number, besides: gaining) + record.reachability.map(\.uri)
                changes.numbers[number]?.ignore(addresses: used)
            }
            guard let lrn = routing.routingNumber else { continue }
            if rules[lrn] == nil { rules[lrn] = await rule(for: lrn, at: gaining, routing: number) }
            // Getting the block that an LRN is in doesn't give the gaining carrier that switch.
            if let rule = rules[lrn], !rule.operators.contains(gaining),
                !losing.isDisjoint(with: rule.users) || record.flatMap({ route(of: $0).routingNumber }) == lrn
            {
                changes.numbers[number]?.ignore(.routingNumber)
            }
        }
        return changes
    }

    /// The SIP addresses in a number's latest versions, because an export can be older than the last change or port.
    private func earlierAddresses(of number: TelephoneNumber, besides gaining: OCN) async -> [String] {
        let key = RegisterKeys.key(number)
        guard let last = records.registers.local(key)?.version.number, last > 1 else { return [] }
        let versions = await records.registers.history(key, max(last, 17) - 16...last - 1).compactMap {
            NumberRecord(content: $0.content)
        }
        // A number that a carrier is winning back may get that carrier's former address again.
        let own = versions.filter { $0.ocn == gaining }.flatMap(\.reachability).map(\.uri)
        return versions.flatMap(\.reachability).map(\.uri).filter { !own.contains($0) }
    }
}
