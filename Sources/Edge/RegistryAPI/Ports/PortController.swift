import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers/{number}/portability` and `/port`: starts the port of one number.
struct PortController: Controller {
    let registry: Registry

    private typealias Status = Reply<API.PortStatus>

    var handlers: [Handler] {
        let api = API.v1.ports
        return [Handler(api.check, check), Handler(api.create, create), Handler(api.handOver, handOver)]
    }

    private func check(
        _ call: APIRequest,
        _ query: Model<API.PortabilityQuery>
    ) async throws -> Reply<API.Portability> {
        let (number, caller) = (try call.number(), try call.identifiedCaller())
        let obstacles = try await ports.obstacles(toMoving: number, to: query.ocn, caller: caller)
        var problems: [Problem] = obstacles.map { Problem(refused: $0) }
        if problems.isEmpty, let gaining = query.ocn ?? caller.carrier,
            !routes.unrouted([number], portedTo: gaining, with: .none).isEmpty
        {
            let rule: String =
                "is required, because carrier \(gaining) has no default LRN for \(number). Set one, or give the port an LRN or a SIP address"
            problems = [.field("routing", rule)]
        }
        return Reply {
            $0.number = number
            $0.isEligible = problems.isEmpty
            $0.obstacles = problems.map(\.obstacle)
        }
    }

    private func create(_ call: APIRequest, _ body: Model<API.PortRequest>) async throws -> Status {
        let (number, command) = (try call.number(), try call.command())
        let (details, pin) = (try PortDetails(body.details), try body.pin.map(PINText.init(asked:)))
        let entry = try await ports.request(
            of: number,
            to: body.ocn,
            pin: pin,
            isSimple: body.simple,
            details: details,
            routing: try PortRouting.Changes(body.routing, in: records.tables.policy.plan(of: number)),
            command
        )
        return await reply(entry, command.caller)
    }

    private func handOver(_ call: APIRequest, _ body: Model<API.HandOver>) async throws -> Status {
        let (number, command) = (try call.number(), try call.command())
        let routing = try PortRouting.Changes(body.routing, in: records.tables.policy.plan(of: number))
        return await reply(try await ports.handOver(number, to: body.ocn, routing: routing, command), command.caller)
    }

    private func reply(_ entry: Versioned<NumberRecord>, _ caller: Caller) async -> Status {
        await PortReply(registry: registry).reply(ShownPort(entry, for: caller, at: records.now), to: caller)
    }
}
