import Numbering
import Paxos
import Replication
import Wire

extension Records {
    /// Lists the wanted ones among the ports and orders that have a deadline up to a time.
    func timedPorts(through end: Timestamp, where isWanted: @escaping @Sendable (WorkItem) -> Bool) async
        -> [RegisterKey]
    {
        let lists: [WorkList] = [
            .index(RegistryIndex.timedPorts, through: { _ in RegistryIndex.timedPorts(through: end) }) { row in
                RegistryIndex.portNumber(of: row).map { RegisterKeys.key($0) }
            },
            .index(RegistryIndex.duePortOrders, through: { _ in RegistryIndex.duePortOrders(through: end) }) { row in
                RegistryIndex.portOrder(of: row).map { RegisterKeys.key(portOrder: $0) }
            },
        ]
        var keys: [RegisterKey] = []
        for list in lists {
            _ = await list.forEachPage(in: self) { items in
                keys += items.filter(isWanted).map(\.key)
                return true
            }
        }
        return keys
    }

    /// Runs a command on the item's port, in whichever home that has.
    func run(
        onPortOf item: WorkItem,
        _ inNumber: @escaping @Sendable (NumberRecord?, UInt64) -> Decision<NumberRecord>,
        _ inOrder: @escaping @Sendable (PortRecord?, UInt64) -> Decision<PortRecord>
    ) async throws(RequestFailure) {
        if RegisterKeys.number(item.key) == nil {
            try await run(item.key, inOrder)
        } else {
            try await run(item.key, inNumber)
        }
    }
}

extension WorkItem {
    /// The port that the item's record decides, as it stands at a time.
    func port(at now: Timestamp) -> (port: PortRecord, number: NumberRecord?)? {
        guard RegisterKeys.number(key) != nil else {
            return record(as: PortRecord.self).map { ($0.settled(at: now), nil) }
        }
        guard let number = record(as: NumberRecord.self)?.settled(at: now), number.port?.order == nil else {
            return nil
        }
        return number.asPort(at: now).map { ($0, number) }
    }
}
