import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers/{number}/...`: releases a number, or moves it to another state of its life cycle.
struct LifeCycleController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.numbers
        return [
            handler(api.release) { number, _, command in try await numbers.release(number, command) },
            handler(api.reserve) { number, body, command in
                let changes = try NumberChanges(anywhere: body.customer.map { [NumberField.customer.name: $0] } ?? [:])
                return try await numbers.reserve(number, for: body.ocn, days: body.days, changes: changes, command)
            },
            handler(api.reclaim) { try await numbers.reclaim($0, for: $1.ocn, $2) },
            handler(api.suspend) { number, _, command in try await numbers.suspend(number, command) },
            handler(api.resume) { number, _, command in try await numbers.resume(number, command) },
            handler(api.lock) { try await numbers.lock($0, $1.locks, $2) },
            handler(api.unlock) { try await numbers.unlock($0, $1.locks, $2) },
            handler(api.intermediate) { try await numbers.setIntermediate($0, delegate: $1.altSPID, $2) },
            handler(api.administrative) { try await numbers.setAdministrative($0, for: $1.ocn, $2) },
            handler(api.quarantine) { number, _, command in try await numbers.quarantine(number, command) },
        ]
    }

    private func handler<Body>(
        _ endpoint: Endpoint<String, Body, API.Number>,
        _ change:
            @escaping @Sendable (TelephoneNumber, Model<Body>, RegistryRequest) async throws -> Versioned<NumberRecord>
    ) -> Handler {
        let controller = NumberController(registry: registry)
        return Handler(endpoint) { call, body in
            let (number, command) = (try call.number(), try call.command())
            return controller.reply(try await change(number, body, command), command)
        }
    }
}
