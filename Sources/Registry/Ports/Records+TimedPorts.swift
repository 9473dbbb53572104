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
}
