import Numbering
import Paxos
import Replication
import Wire

/// Keeps the ports that 0.6.0 accepted without a route from completing.
///
/// Each is postponed shortly before it is due. Both carriers and the subscriber are told, as for any new date. In case
/// the cluster has no majority then, each is also marked to expire, as soon as every node is upgraded.
struct UnroutedPorts: Sendable {
    private static let feature: String = "ports that wait for a route"
    /// How many milliseconds before its due date a port is postponed.
    private static let notice: Int64 = 3_600_000

    private enum Step {
        case postpone(from: Timestamp)
        case mark(isUnrouted: Bool)
    }

    let orders: PortOrders
    private var ports: Ports { orders.ports }
    private var records: Records { orders.records }

    var postponement: BackgroundTask {
        task("unrouted-ports", .init(every: .seconds(30), concurrency: 4), within: Self.notice)
    }

    var marking: BackgroundTask {
        let options = BackgroundTask.Options(every: .seconds(3_600), concurrency: 4) { [records] in
            records.isUpgraded ? 1 : 0
        }
        return task("unrouted-marks", options, within: Int64(PortOrderRecord.horizon + 1) * 86_400_000)
    }

    /// Looks at the ports that change by themselves within so many milliseconds.
    private func task(_ name: String, _ options: BackgroundTask.Options, within milliseconds: Int64) -> BackgroundTask {
        BackgroundTask(
            name,
            on: records,
            options,
            list: .keys {
                await records.timedPorts(through: records.now.adding(milliseconds: milliseconds)) {
                    step(for: $0) != nil
                }
            },
            due: { item in step(for: item).map { Due(since: $0.since, by: .inTurn(0)) } },
            step: { item in await Setback.of { try await takeStep(for: item) } }
        )
    }

    private func step(for item: WorkItem) -> (step: Step, since: Timestamp)? {
        let now: Timestamp = records.now
        let (isUnrouted, dueAt, mark, changedAt): (Bool, Timestamp, Timestamp?, Timestamp)
        var isDisputed: Bool = false
        if RegisterKeys.number(item.key) == nil {
            guard let order = item.record(as: PortOrderRecord.self)?.settled(at: now),
                [.requested, .approved].contains(order.state)
            else { return nil }
            isUnrouted = !ports.routes.unrouted(in: order).isEmpty
            (dueAt, mark, changedAt) = (order.dueAt, order.unroutedFrom, order.updatedAt)
        } else {
            guard let record = item.record(as: NumberRecord.self)?.settled(at: now), let port = record.port,
                port.order == nil, port.isOpen
            else { return nil }
            isDisputed = port.state == .conflict
            isUnrouted = ports.routes.lacksRoute(afterPortOf: record)
            (dueAt, mark, changedAt) = (port.dueAt, port.unroutedFrom, record.updatedAt)
        }
        let late: Timestamp = dueAt.adding(milliseconds: -Self.notice)
        if isUnrouted, !isDisputed, late <= now { return (.postpone(from: dueAt), late) }
        guard (mark != nil) != isUnrouted, records.isUpgraded else { return nil }
        return (.mark(isUnrouted: isUnrouted), changedAt)
    }

    private func takeStep(for item: WorkItem) async throws {
        var request: RegistryRequest = records.ownRequest
        request.expectedVersion = item.version?.number
        let number: TelephoneNumber? = RegisterKeys.number(item.key)
        do throws(RequestFailure) {
            switch step(for: item)?.step {
            case .postpone(let dueAt):
                let move: AmendPort.Step = .move(to: dueAt.adding(days: 1))
                if let number {
                    _ = try await ports.amend(portOf: number, move, request)
                } else if let id = RegisterKeys.portOrder(item.key) {
                    _ = try await ports.amend(order: id, move, request)
                }
            case .mark(let isUnrouted):
                try await records.startUsing(Self.feature)
                let mark = MarkUnrouted(context: records.context(request), isUnrouted: isUnrouted)
                if number == nil {
                    try await records.run(item.key, mark.decide(order:version:))
                } else {
                    try await records.run(item.key, mark.decide(number:version:))
                }
            case nil: break
            }
        } catch {
            // A refusal means that the port has changed, and the next pass looks at it again.
            if error.refusal == nil { throw error }
        }
    }
}
