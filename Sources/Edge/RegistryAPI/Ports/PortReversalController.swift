import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/port-reversals`, and the requests for them on numbers and port orders.
struct PortReversalController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.portReversals
        return [
            Handler(api.requestForNumber) { call, body in
                try await request(.number(try call.number()), body, call)
            },
            Handler(api.requestForOrder) { call, body in
                try await request(.order(try call.identifier(of: "port order")), body, call)
            },
            Handler(api.list, list), Handler(api.show, show),
            answer(api.approve, .approve), answer(api.reject, .decline), answer(api.cancel, .withdraw),
        ]
    }

    private func request(
        _ subject: PortAddress,
        _ body: Model<API.PortReversalRequest>,
        _ call: APIRequest
    ) async throws -> Reply<API.PortReversal> {
        Reply(try await registry.portReversals.request(subject, cause: body.cause, try call.command()), model)
    }

    private func answer(_ endpoint: PortReversalEndpoints.Step, _ step: AnswerReversal.Step) -> Handler {
        Handler(endpoint) { call in
            let id = try call.identifier(of: "port reversal")
            return Reply(try await registry.portReversals.answer(id, step, try call.command()), model)
        }
    }

    private func list(
        _ call: APIRequest,
        _ query: Model<API.PortReversalQuery>
    ) async throws -> Reply<API.Page<API.PortReversalSummary>> {
        let page = try await registry.portReversals.list(
            of: query.ocn,
            after: query.cursor,
            limit: query.limit,
            caller: try call.identifiedCaller()
        )
        return Reply(page, cursor: \.uuid, item: summary)
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.PortReversal> {
        let (caller, id) = (try call.identifiedCaller(), try call.identifier(of: "port reversal"))
        return Reply(try await registry.portReversals.show(id, caller: caller), model)
    }

    private func model(_ entry: Versioned<PortReversalRecord>) -> Model<API.PortReversal> {
        let skipped = entry.record.skipped.sorted { $0.key < $1.key }.map { code, numbers in
            Model<API.SkippedNumbers> {
                $0.code = code
                $0.numbers = numbers
            }
        }
        return Model {
            $0.reversal = summary(entry)
            $0.numbers = entry.record.numbers
            $0.skipped = skipped
        }
    }

    private func summary(_ entry: Versioned<PortReversalRecord>) -> Model<API.PortReversalSummary> {
        let reversal = entry.record
        var number: TelephoneNumber?
        if case .number(let single) = reversal.subject { number = single }
        return Model {
            $0.id = reversal.id.uuid
            $0.state = reversal.state(at: records.now)
            $0.number = number
            $0.order = reversal.port.order?.uuid
            $0.count = reversal.numbers.count
            $0.gaining = reversal.port.gaining
            $0.losing = reversal.port.losing
            $0.portedAt = reversal.port.portedAt
            $0.cause = reversal.cause
            $0.requestedBy = reversal.requestedBy
            $0.requestedAt = reversal.requestedAt
            $0.respondBy = reversal.respondBy
            $0.answeredBy = reversal.answeredBy
            $0.updatedAt = reversal.updatedAt
            $0.version = entry.version
        }
    }
}
