import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/port-queue`: the porting desk's one list.
struct PortQueueController: Controller {
    let registry: Registry

    var handlers: [Handler] { [Handler(API.v1.ports.queue, list)] }

    private func list(_ call: APIRequest, _ query: Model<API.PortQueueQuery>) async throws -> Reply<API.PortQueuePage> {
        let caller = try call.identifiedCaller()
        var wanted = PortQueueQuery(view: .init(query.view), limit: query.limit)
        (wanted.ocn, wanted.side) = (query.ocn, query.side.map { $0 == .gaining ? .gaining : .losing })
        guard wanted.side == nil || wanted.ocn ?? caller.ocn != nil else {
            throw Problem.field("side", "needs ocn, because every port has both sides")
        }
        let cursor: PortQueueCursor? = try query.cursor.parsedCursor { PortQueueCursor($0) }
        let page = try await registry.portQueue.page(wanted, from: cursor, caller: caller)
        var zones = PortZones(records)
        let items = page.entries.map { Model<API.PortQueueEntry>($0, zones.zone(of: $0)) }
        return Reply {
            $0.items = items
            $0.next = page.next?.description
            $0.isComplete = page.isComplete
            $0.asOf = page.asOf
        }
    }
}

extension Model<API.PortQueueEntry> {
    fileprivate init(_ entry: PortEntry, _ zone: CivilZone) {
        let (id, kind): (String, API.PortQueueEntry.Kind) =
            switch entry.subject {
            case .number(let number): ("\(number)", .port)
            case .order(let id): (id.uuid, .order)
            case .reversal(let id): (id.uuid, .reversal)
            }
        let dueAt = kind == .reversal ? nil : entry.dueAt
        self.init {
            $0.id = id
            $0.kind = kind
            $0.path = entry.subject.apiPath
            $0.number = entry.numbers.first
            $0.count = entry.count
            $0.gaining = entry.gaining
            $0.losing = entry.losing
            $0.state = entry.state
            if entry.isReversed { $0.reversed = true }
            $0.task = entry.task.map { API.PortQueueEntry.Task($0) }
            $0.deadline = entry.deadline
            $0.deadlineLocal = entry.deadline.map(zone.clock)
            $0.dueAt = dueAt
            $0.dueAtLocal = dueAt.map(zone.clock)
            $0.hasPIN = entry.hasPIN
            $0.reference = entry.reference
            $0.details = Model<API.ServiceRecord>(entry.details)
            $0.cause = entry.cause
            $0.lastRemarkBy = entry.lastRemarkBy
            $0.verdict = entry.verdict?.result
            $0.verdictDetail = entry.verdict?.summary
            $0.requestedAt = entry.requestedAt
            $0.changedAt = entry.changedAt
        }
    }
}

extension API.PortQueueEntry.Task {
    fileprivate init(_ task: PortEntry.Task) {
        self =
            switch task {
            case .respond: .respond
            case .answerDate: .answerDate
            case .correct: .correct
            case .resolveConflict: .resolveConflict
            case .followUp: .followUp
            case .answerReversal: .answerReversal
            }
    }
}

extension PortQueueQuery.View {
    fileprivate init(_ view: API.PortQueueQuery.View) {
        self =
            switch view {
            case .open: .open
            case .attention: .attention
            case .waiting: .waiting
            case .scheduled: .scheduled
            case .closed: .closed
            case .all: .all
            }
    }
}
