import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/hooks`: manages webhooks, which deliver number events to a URL.
struct HookController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.hooks
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.show, show), Handler(api.update, update),
            Handler(api.remove, remove), Handler(api.rotateSecret, rotateSecret), Handler(api.deliveries, deliveries),
            Handler(api.test, test), Handler(api.resend, resend),
        ]
    }

    // MARK: - Hooks

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) async throws -> Reply<API.Page<API.Hook>> {
        let all = try hooks.list(visibleTo: try call.identifiedCaller())
        return Reply(sorted: all, by: \.record.id, query, asOf: records.now, item: model)
    }

    private func show(_ call: APIRequest) async throws -> Reply<API.Hook> {
        let entry = try hooks.show(try call.parameter("id"), visibleTo: try call.identifiedCaller())
        return Reply(model(entry), version: entry.version)
    }

    private func create(_ call: APIRequest, _ body: Model<API.HookDraft>) async throws -> Reply<API.Hook> {
        let command = try call.command()
        let draft = HookDraft(
            address: try Self.address(body.url),
            kinds: body.kinds ?? NumberEvent.Kind.allCases,
            ocn: body.ocn ?? command.caller.ocn
        )
        return reply(try await hooks.add(draft, command))
    }

    private func update(_ call: APIRequest, _ body: Model<API.HookChange>) async throws -> Reply<API.Hook> {
        let command = try call.command()
        var edit = HookEdit()
        edit.address = try body.url.map(Self.address)
        edit.kinds = body.kinds
        edit.state = body.state.map { $0 == .active ? .active : .paused }
        return Reply(try await hooks.change(try call.parameter("id"), edit, command), model)
    }

    private func remove(_ call: APIRequest) async throws -> Reply<API.Hook> {
        let entry = try await hooks.change(try call.parameter("id"), HookEdit(state: .removed), try call.command())
        return Reply(entry, model)
    }

    private func rotateSecret(_ call: APIRequest) async throws -> Reply<API.Hook> {
        reply(try await hooks.renewSecret(of: try call.parameter("id"), try call.command()))
    }

    private static func address(_ text: String) throws(Problem) -> WebAddress {
        guard let address = WebAddress(text) else { throw .field("url", WebAddress.rule, value: text) }
        return address
    }

    /// Returns a webhook with its new secret.
    private func reply(_ made: NewHook) -> Reply<API.Hook> {
        var hook = model(made.hook)
        hook.secret = made.secret?.text
        if made.secret == nil {
            hook.note =
                "The secret was returned to an earlier attempt of this request. If it was lost, rotate the secret."
        }
        return Reply(hook, version: made.hook.version, isReplay: made.isReplay)
    }

    /// Returns a webhook's fields, except its secrets.
    private func model(_ entry: Versioned<HookRecord>) -> Model<API.Hook> {
        let record = entry.record
        return Model {
            $0.id = record.id
            $0.url = record.url.unlessSealed ?? ""
            $0.kinds = record.kinds
            $0.ocn = record.ocn
            $0.state = record.state
            $0.createdAt = record.createdAt
            $0.madeBy = record.madeBy
            $0.version = entry.version
            if let note = hooks.note(about: record) { $0.note = note }
        }
    }

    // MARK: - Deliveries

    private func deliveries(_ call: APIRequest, _ query: Model<API.PageQuery>) async throws -> Reply<
        API.Page<API.HookDelivery>
    > {
        let deliveries = try await hooks.deliveries(of: try call.parameter("id"), for: try call.identifiedCaller())
        return Reply(newestFirst: deliveries, by: { ($0.queuedAt, $0.id) }, query, asOf: records.now, item: Self.model)
    }

    private func test(_ call: APIRequest) async throws -> Reply<API.HookDelivery> {
        let delivery = try await withoutRequestID { try await hooks.test(try call.parameter("id"), try call.command()) }
        return Reply(Self.model(delivery))
    }

    private func resend(_ call: APIRequest) async throws -> Reply<API.HookDelivery> {
        let (id, delivery) = (try call.parameter("id"), try call.parameter("delivery"))
        let resent = try await withoutRequestID { try await hooks.resend(delivery, of: id, try call.command()) }
        return Reply(Self.model(resent))
    }

    private static func model(_ delivery: HookDelivery) -> Model<API.HookDelivery> {
        Model {
            $0.id = delivery.id
            $0.event = delivery.event
            $0.type = delivery.type
            $0.node = Int(delivery.node)
            $0[text: \.state] = delivery.state
            $0.attempts = delivery.attempts
            $0.queuedAt = delivery.queuedAt
            $0.time = delivery.time
            $0.answer = delivery.answer
        }
    }
}
