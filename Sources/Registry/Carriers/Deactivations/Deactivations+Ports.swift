import Numbering
import Paxos
import Replication
import Wire

/// How deactivating an OCN affects its pending port-ins.
extension Deactivations {
    /// Stops all of a carrier's pending port-ins that this node knows of. A deactivated carrier receives no numbers, no
    /// matter when the ports were requested.
    ///
    /// Each node stops the carrier's port-ins twice per deactivation. The first pass runs when the node learns of the
    /// deactivation, so that few ports complete while another node is down. The second pass runs after
    /// `Registers.fence`, when the node knows the outcome of every proposal that it accepted. By the second pass, every
    /// port request that was chosen earlier is known to some voter, so no port is missed.
    ///
    /// - Returns: Whether all of the pending port-ins that this node knows of have ended.
    func stopPorts(to ocn: OCN) async -> Bool {
        let orders = await stop(
            RegistryIndex.portOrders(.gaining, isEnded: false, of: ocn),
            to: ocn,
            in: PortRecord.self
        ) {
            RegistryIndex.portOrder(of: $0).map { RegisterKeys.key(portOrder: $0) }
        }
        let numbers = await stop(RegistryIndex.ports(.gaining, isEnded: false, of: ocn), to: ocn, in: NumberRecord.self)
        {
            RegistryIndex.portNumber(of: $0).map { RegisterKeys.key($0) }
        }
        return orders && numbers
    }

    private func stop<Home: PortHome & StoredRecord>(
        _ prefix: [UInt8],
        to ocn: OCN,
        in _: Home.Type,
        key: ([UInt8]) -> RegisterKey?
    ) async -> Bool {
        var isDone: Bool = true
        for await rows in records.registers.scan(index: prefix).whole {
            let stops = rows.compactMap(key).map {
                Command<Home>(
                    key: $0,
                    decide: StopPort(context: records.context(records.ownRequest), gaining: ocn).decide
                )
            }
            for answer in await records.run(oneOrMore: stops) {
                do { _ = try answer.finalRefusal() } catch { isDone = false }
                // An order that is due within a minute can't be stopped, so the deactivation waits for it.
                guard let port = answer.value?.record.asPort(at: records.now) else { continue }
                if port.state.isOpen, port.gaining == ocn, port.dueAt > records.now { isDone = false }
            }
        }
        return isDone
    }
}
