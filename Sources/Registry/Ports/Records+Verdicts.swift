import Numbering
import Paxos
import Wire

/// Compares port requests with the losing carrier's customers, from the local replica. Nobody else may learn the result.
extension Records {
    func verdict(on order: PortRecord) async -> PortVerdict? {
        guard order.pin == nil, [.requested, .approved, .conflict].contains(order.state) else { return nil }
        // A number can't change its customer while its port is pending.
        let found = await registers.reading { $0.registers(order.numbers.map { RegisterKeys.key($0) }) }
        var known: [CustomerID: CustomerRecord] = [:]
        let lines = zip(order.numbers, found).map { number, accepted -> PortVerdict.Line in
            guard let listing = accepted.flatMap({ try? RecordCodec.decodeListing($0.version.content) }),
                listing.ocn == order.losing
            else { return (number, nil, nil) }
            if let id = listing.customer, known[id] == nil { known[id] = localCustomer(id) }
            return (number, listing.customer.flatMap { known[$0] }, listing.reference)
        }
        return PortVerdict(order.details, lines: lines, answered: order.state == .requested ? Set(order.agreed) : [])
    }

    func mayCompare(_ caller: Caller, as losing: OCN?) -> Bool {
        caller.isCarrier(losing) && refusalOfPrivateData(of: losing) == nil
            && denial(of: .manageCustomers, caller: caller.readingCustomers, resource: .init(ocn: losing)) == nil
    }

    private func localCustomer(_ id: CustomerID) -> CustomerRecord? {
        local(RegisterKeys.key(id), as: CustomerRecord.self)?.record
    }
}
