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
        let prefix = RegistryIndex.ports(.gaining, isEnded: false, of: ocn)
        var isDone = await stopPortOrders(to: ocn)
        for await rows in records.registers.scan(index: prefix).whole {
            var stops: [Command<NumberRecord>] = []
            for row in rows {
                guard let number = RegistryIndex.portNumber(of: row) else { continue }
                let key = RegisterKeys.key(number)
                guard let port = records.local(key, as: NumberRecord.self)?.record.port, port.isOpen,
                    port.gaining == ocn
                else { continue }
                let stop = StopPort(context: records.context(records.ownRequest), gaining: ocn)
                stops.append(Command(key: key, decide: stop.decide))
            }
            for answer in await records.run(oneOrMore: stops) {
                do { _ = try answer.finalRefusal() } catch { isDone = false }
            }
        }
        return isDone
    }

    /// Stops the pending port orders to a carrier, as `stopPorts` does for single ports. A port order that is due
    /// within a minute cannot be stopped, so the deactivation waits for that order to complete.
    private func stopPortOrders(to ocn: OCN) async -> Bool {
        let prefix = RegistryIndex.portOrders(.gaining, isEnded: false, of: ocn)
        var stops: [Command<PortRecord>] = []
        for row in await records.registers.scan(index: prefix).whole.collected() {
            guard let id = RegistryIndex.portOrder(of: row) else { continue }
            let stop = AdvancePortOrder(context: records.context(records.ownRequest), step: .stop)
            stops.append(Command(key: RegisterKeys.key(portOrder: id), decide: stop.decide))
        }
        var isDone = true
        for answer in await records.run(oneOrMore: stops) {
            do { _ = try answer.finalRefusal() } catch { isDone = false }
            if let order = answer.value?.record, order.state == .moving, order.dueAt > records.now {
                isDone = false
            }
        }
        return isDone
    }
}
