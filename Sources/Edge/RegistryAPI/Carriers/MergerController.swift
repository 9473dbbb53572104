import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/mergers`: system administrators move one carrier's records to another.
struct MergerController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.mergers
        return [Handler(api.start, start), Handler(api.list, list), Handler(api.show, show), Handler(api.stop, stop)]
    }

    private func start(_ call: APIRequest, _ body: Model<API.MergerRequest>) async throws -> Reply<API.Merger> {
        let scope = MergerScope(source: body.from, target: body.to, blocks: body.blocks ?? [])
        let entry = try await registry.mergers.start(scope, try call.command())
        let status: HTTPResponse.Status = entry.record.state == .planned ? .ok : .accepted
        return Reply(model(entry, call), status: status, isReplay: entry.isReplay)
    }

    private func list(_ call: APIRequest, _ query: Model<API.MergerQuery>) async throws -> Reply<API.Page<API.Merger>> {
        let page = try await registry.mergers.list(
            after: query.cursor,
            limit: query.limit,
            caller: try call.identifiedCaller()
        )
        return Reply(page, cursor: \.uuid) { model($0, call) }
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.Merger> {
        let caller = try call.identifiedCaller()
        return Reply(
            model(try await registry.mergers.show(try call.identifier(of: "merger"), caller: caller), call)
        )
    }

    private func stop(_ call: APIRequest) async throws -> Reply<API.Merger> {
        let command = try call.command()
        let entry = try await registry.mergers.stop(try call.identifier(of: "merger"), command)
        return Reply(model(entry, call), isReplay: entry.isReplay)
    }

    private func model(_ entry: Versioned<MergerRecord>, _ call: APIRequest) -> Model<API.Merger> {
        let merger = entry.record
        return Model {
            $0.id = merger.state == .planned ? nil : merger.id.uuid
            $0.state = merger.state
            $0.from = merger.scope.source
            $0.to = merger.scope.target
            $0.blocks = merger.scope.blocks
            $0.planned = totals(merger.planned)
            $0.moved = totals(merger.moved)
            $0.remaining = merger.state == .completed ? totals(merger.remaining) : nil
            if call.caller.map(merger.hidesCounts) == true { $0.hidesCounts = true }
            $0.conflicts = merger.conflicts.map(finding)
            $0.node = Int(merger.provenance.node)
            $0.startedAt = merger.startedAt
            $0.updatedAt = merger.updatedAt
        }
    }

    private func totals(_ counts: MergerCounts) -> Model<API.MergerTotals> {
        Model {
            $0.blocks = counts[.blocks]
            $0.numbers = counts[.numbers]
            $0.customers = counts[.customers]
            $0.users = counts[.users]
            $0.ports = counts[.ports]
            $0.portOrders = counts[.portOrders]
        }
    }

    private func finding(_ conflict: MergerConflict) -> Model<API.MergerFinding> {
        Model {
            $0.kind = conflict.kind
            $0.blocking = conflict.kind.isBlocking
            $0.detail = conflict.kind.explanation
            $0.count = conflict.count
            $0.examples = conflict.examples
        }
    }
}
