import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers/{number}/...`: releases a number, or moves it to another state of its life cycle.
struct LifeCycleController: Controller {
    let registry: Registry

    var routes: [Route] {
        let api = API.v1.numbers
        return [
            route(api.release) { number, _, command in try await numbers.release(number, command) },
            route(api.reserve) { number, body, command in
                let changes = try NumberChanges(anywhere: body.customer.map { [NumberField.customer.name: $0] } ?? [:])
                return try await numbers.reserve(number, for: body.ocn, days: body.days, changes: changes, command)
            },
            route(api.reclaim) { try await numbers.reclaim($0, for: $1.ocn, $2) },
            route(api.suspend) { number, _, command in try await numbers.suspend(number, command) },
            route(api.resume) { number, _, command in try await numbers.resume(number, command) },
            route(api.lock) { try await numbers.lock($0, $1.locks, $2) },
            route(api.unlock) { try await numbers.unlock($0, $1.locks, $2) },
            route(api.intermediate) { try await numbers.setIntermediate($0, delegate: $1.altSPID, $2) },
            route(api.administrative) { try await numbers.setAdministrative($0, for: $1.ocn, $2) },
            route(api.quarantine) { number, _, command in try await numbers.quarantine(number, command) },
        ]
    }

    private func route<Body>(
        _ endpoint: Endpoint<String, Body, API.Number>,
        _ change:
            @escaping @Sendable (TelephoneNumber, Model<Body>, RegistryRequest) async throws -> Versioned<NumberRecord>
    ) -> Route {
        let controller = NumberController(registry: registry)
        return Route(endpoint) { call, body in
            let (number, command) = (try call.number(), try call.command())
            return controller.reply(try await change(number, body, command), command)
        }
    }
}
