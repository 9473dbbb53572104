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
        return task("unrouted-marks", options, within: Int64(PortRecord.horizon + 1) * 86_400_000)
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
        guard let (port, number) = item.port(at: now), [.requested, .approved, .conflict].contains(port.state) else {
            return nil
        }
        let isUnrouted: Bool =
            number.map(ports.routes.lacksRoute(afterPortOf:)) ?? !ports.routes.unrouted(in: port).isEmpty
        let late: Timestamp = port.dueAt.adding(milliseconds: -Self.notice)
        if isUnrouted, port.state != .conflict, late <= now { return (.postpone(from: port.dueAt), late) }
        guard (port.unroutedFrom != nil) != isUnrouted, records.isUpgraded else { return nil }
        return (.mark(isUnrouted: isUnrouted), port.updatedAt)
    }

    private func takeStep(for item: WorkItem) async throws {
        var request: RegistryRequest = records.ownRequest
        request.expectedVersion = item.version?.number
        let address: PortAddress? =
            RegisterKeys.number(item.key).map { .number($0) } ?? RegisterKeys.portOrder(item.key).map { .order($0) }
        do throws(RequestFailure) {
            switch step(for: item)?.step {
            case .postpone(let dueAt):
                if let address {
                    _ = try await orders.steps.take(.move(to: dueAt.adding(days: 1)), at: address, request)
                }
            case .mark(let isUnrouted):
                try await records.startUsing(Self.feature)
                let mark = MarkUnrouted(context: records.context(request), isUnrouted: isUnrouted)
                try await records.run(onPortOf: item, mark.decide, mark.decide)
            case nil: break
            }
        } catch {
            // A refusal means that the port has changed, and the next pass looks at it again.
            if error.refusal == nil { throw error }
        }
    }
}
