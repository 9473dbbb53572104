import Numbering
import Wire

/// The customers that the routing of ports names.
extension Customers {
    /// A pending port that gives a customer numbers.
    enum PortIn {
        case single(NumberRecord)
        case order(PortRecord)
    }

    /// Whether the local replica has a pending port-in for the customer that satisfies `isWanted`.
    func hasPortIn(_ id: CustomerID, where isWanted: (PortIn) -> Bool = { _ in true }) async -> Bool {
        let prefix = RegistryIndex.routedPorts(for: id)
        for await rows in records.registers.scan(index: prefix).whole {
            if rows.contains(where: { portIn(of: id, $0.dropFirst(prefix.count)).map(isWanted) ?? false }) {
                return true
            }
        }
        return false
    }

    private func portIn(of id: CustomerID, _ subject: ArraySlice<UInt8>) -> PortIn? {
        guard let orderID = Identifier(base32: String(decoding: subject, as: UTF8.self)) else {
            guard let number = TelephoneNumber(utf8: subject),
                let record = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record,
                let port = record.port, port.isOpen, port.routing.customer == id
            else { return nil }
            return .single(record)
        }
        guard let order = records.local(RegisterKeys.key(portOrder: orderID), as: PortRecord.self)?.record,
            order.state.isOpen, order.routing.customers.contains(id)
        else { return nil }
        return .order(order)
    }

    /// Returns the customers that were removed while a failed port waited to be tried again.
    func removed(among ids: Set<CustomerID>) -> Set<CustomerID> {
        // A lagging node keeps a customer that was just removed, as it does in an update.
        ids.filter { local($0)?.record.isRemoved == true }
    }

    /// Ignores the customers in an order's rows if the gaining carrier knows none of them, as in the losing carrier's list.
    /// Comparing them with that carrier's references instead would let a rival guess those.
    /// `count` is the order's size, if that is known.
    func withoutStrangers(_ asked: PortOrderRouting.Changes, count: Int?, at gaining: OCN, for caller: Caller) async
        -> PortOrderRouting.Changes
    {
        let names = asked.numbers.compactMapValues(\.changes.customer)
        guard caller.mayRoutePort(to: gaining), !asked.namesExceptions(among: count),
            records.refusalOfPrivateData(of: gaining) == nil
        else { return asked }
        for (index, text) in Set(names.values.map(\.text)).enumerated() {
            guard CustomerID(text) == nil,
                await matches(of: text, at: gaining, for: caller, isPatient: index == 0).isEmpty
            else { return asked }
        }
        var changes = asked
        for number in names.keys { changes.numbers[number]?.ignore(.customer) }
        return changes
    }

    /// Refuses a mistyped exception in a list that is about to be divided, because it could be alone in its part.
    func checkExceptions(in draft: PortOrderDraft, at gaining: OCN, for caller: Caller) async throws(Refusal) {
        var rows = draft.routing
        guard caller.mayRoutePort(to: gaining), rows.namesExceptions(among: draft.numbers?.count) else { return }
        rows.common = .none
        _ = try await naming(rows, at: gaining, for: caller)
    }

    /// Resolves the customers that routing changes name. Another carrier's customer stays as it is, and the command
    /// refuses it.
    func naming(
        _ changes: PortOrderRouting.Changes,
        at gaining: OCN,
        for caller: Caller
    ) async throws(Refusal) -> PortOrderRouting.Changes {
        let names = ([changes.common] + changes.numbers.values).compactMap(\.changes.customer).filter {
            if case .id(let id) = $0 { id.ocn == gaining } else { true }
        }
        for name in names { if let refusal = records.refusal(ofFinding: name, at: gaining) { throw refusal } }
        let found = await self.ids(of: names.map { ($0, gaining) }, for: caller)
        var ids: [CustomerName: CustomerID] = [:]
        for name in names {
            ids[name] = try found[CarriersCustomer(name: name, ocn: gaining)]?.mapError(Refusal.field).get()
        }
        guard !ids.isEmpty else { return changes }
        func named(_ edits: PortRouting.Changes) -> PortRouting.Changes {
            edits.changes.customer.flatMap { ids[$0] }.map { edits.naming($0) } ?? edits
        }
        var changes = changes
        changes.common = named(changes.common)
        changes.numbers = changes.numbers.mapValues(named)
        return changes
    }
}

extension PortOrderRouting.Changes {
    /// Whether the rows' customers are exceptions to a common one. Ignoring a mistyped one would give its number to that customer.
    fileprivate func namesExceptions(among count: Int?) -> Bool {
        (common.changes.customer != nil || common.ignores(.customer))
            && numbers.values.count(where: { $0.changes.customer != nil }) * 2 <= count ?? .max
    }
}
