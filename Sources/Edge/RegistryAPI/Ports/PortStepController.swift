import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Shows a port and takes its steps, below `/v1/numbers/{number}/port` and `/v1/port-orders/{id}` alike.
struct PortStepController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    private typealias Addressing = @Sendable (APIRequest) throws -> PortAddress

    var handlers: [Handler] {
        handlers(API.v1.ports.byNumber) { .number(try $0.number()) }
            + handlers(API.v1.ports.byID) { .order(try $0.identifier(of: "port")) }
    }

    private func handlers(_ api: PortStepEndpoints, _ addressing: @escaping Addressing) -> [Handler] {
        /// `read` gets a function that validates the request's routing.
        func handler<Input>(
            _ endpoint: PortStepEndpoints.Step<Input>,
            _ read:
                @escaping @Sendable (Model<Input>, (Model<API.PortRoutings>) async throws -> PortOrderRouting.Changes)
                async throws -> PortStep
        ) -> Handler {
            Handler(endpoint) { call, body in
                let (address, command) = (try addressing(call), try call.command())
                let step: PortStep = try await read(body) {
                    try .init($0, in: await portOrders.steps.plan(at: address, for: command.caller), configuration)
                }
                let selection = Model<API.PortSelection>(unchecked: body.json)
                let numbers = try configuration.numbers(selection.numbers, limit: PortRecord.maximumCount)
                let shown = try await portOrders.steps.take(
                    step,
                    at: address,
                    numbers: numbers,
                    remarks: selection.remarks,
                    command
                )
                var ignored: [NumberField] = []
                if shown.number == nil, step.routing != .none, let gaining = shown.port?.gaining {
                    ignored = await routes.withoutLosingValues(step.routing, gaining: gaining).ignoredFields
                }
                return await PortReply(registry: registry).reply(
                    shown,
                    to: command.caller,
                    warning: .losingValues(in: ignored)
                )
            }
        }
        return [
            Handler(api.show) { call in try await show(try addressing(call), try call.identifiedCaller()) },
            handler(api.approve) { body, _ in .approve(dueAt: body.dueAt) },
            handler(api.reject) { body, _ in .reject(body.cause) },
            handler(api.dispute) { body, _ in .dispute(body.cause) },
            handler(api.cancel) { _, _ in .cancel },
            handler(api.resubmit) {
                .resubmit(try PortDetails($0.details), routing: try await $1($0.routing), dueAt: $0.dueAt)
            },
            handler(api.remark) { body, _ in .remark(body.text) },
            handler(api.correct) { body, _ in .correct(try PortDetails(body.details)) },
            handler(api.reschedule) { body, _ in .move(to: body.dueAt) },
            handler(api.portNow) { _, _ in .portNow },
            handler(api.setRouting) { .route(try await $1(try $0.nested)) },
        ]
    }

    private func show(_ address: PortAddress, _ caller: Caller) async throws -> Reply<API.PortStatus> {
        let shown: ShownPort
        switch address {
        case .order(let id): shown = ShownPort(try await portOrders.show(id, caller: caller))
        case .number(let number):
            guard case .held(let entry) = try await numbers.show(number, caller: caller) else {
                throw Problem(.notAssigned)
            }
            guard entry.record.showsPort(to: caller) || records.mayReadHistory(of: entry.record.resource, caller) else {
                throw Problem(.notHolder)
            }
            shown = ShownPort(entry, for: caller, at: records.now)
        }
        return await PortReply(registry: registry).reply(shown, to: caller, isRead: true)
    }
}

extension Model<API.PortRerouting> {
    /// The same request, with the fields of the whole port inside `routing`.
    fileprivate var nested: Model<API.PortRoutings> {
        get throws(Problem) {
            let names: [String] = ["routing", "numberRouting", "replaceRouting"]
            let fields = (json.members ?? []).filter { !names.contains($0.name) }
            guard !fields.isEmpty else { return self.routings }
            guard self.routings.routing == nil else {
                throw .field(fields[0].name, "must be inside routing, if that is given")
            }
            return Model<API.PortRoutings>(unchecked: json.setting("routing", .object(fields)))
        }
    }
}
