import Numbering
import Paxos
import Wire

/// Only the losing carrier gets a verdict, and only while it can answer or dispute a port that has no PIN.
extension PortQueue {
    package func verdict(on order: PortOrderRecord, for caller: Caller) async -> PortVerdict? {
        guard order.pin == nil, order.state == .requested || order.state == .approved,
            mayCompare(caller, as: order.losing)
        else { return nil }
        // A number can't change its customer while its port is pending.
        let found = await records.registers.reading { $0.registers(order.numbers.map { RegisterKeys.key($0) }) }
        var known: [CustomerID: CustomerRecord] = [:]
        let lines = zip(order.numbers, found).map { number, accepted -> PortVerdict.Line in
            guard let listing = accepted.flatMap({ try? RecordCodec.decodeListing($0.version.content) }),
                listing.ocn == order.losing
            else { return (number, nil, nil) }
            if let id = listing.customer, known[id] == nil { known[id] = customers.local(id)?.record }
            return (number, listing.customer.flatMap { known[$0] }, listing.reference)
        }
        return PortVerdict(order.details, lines: lines, answered: order.state == .requested ? Set(order.agreed) : [])
    }

    package func verdict(onPortOf record: NumberRecord, for caller: Caller) -> PortVerdict? {
        guard let port = record.port, port.isOpen, !port.hasPIN, port.order == nil, mayCompare(caller, as: record.ocn)
        else { return nil }
        let customer = record.customer.flatMap { customers.local($0)?.record }
        return PortVerdict(port.details, lines: [(record.number, customer, record.reference)])
    }

    /// Adds verdicts to the entries that await the caller's answer, for as many numbers as one order can have.
    func checked(_ entries: [PortEntry], for caller: Caller) async -> [PortEntry] {
        var (entries, budget) = (entries, PortOrderRecord.maximumCount)
        for index in entries.indices where entries[index].task == .respond && entries[index].count <= budget {
            budget -= entries[index].count
            switch entries[index].subject {
            case .number(let number):
                let stored = records.local(RegisterKeys.key(number), as: NumberRecord.self)
                entries[index].verdict = stored.flatMap { verdict(onPortOf: $0.record, for: caller) }
            case .order(let id):
                guard let stored = records.local(RegisterKeys.key(portOrder: id), as: PortOrderRecord.self) else {
                    continue
                }
                entries[index].verdict = await verdict(on: stored.record, for: caller)
            case .reversal: break
            }
        }
        return entries
    }

    private func mayCompare(_ caller: Caller, as losing: OCN?) -> Bool {
        caller.isCarrier(losing) && records.refusalOfPrivateData(of: losing) == nil
            && records.denial(of: .manageCustomers, caller: caller, resource: .init(ocn: losing)) == nil
    }
}
