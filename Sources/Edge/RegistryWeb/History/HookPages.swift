import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/hooks`: webhooks and their deliveries. Secrets are shown only once.
struct HookPages: Sendable {
    let hooks: Hooks

    private static let access: PageRoute.Access = .operation(.manageHooks)

    var routes: [PageRoute] {
        [
            PageRoute(.get, "/hooks", Self.access) { request in try await list(request) },
            PageRoute(.post, "/hooks", Self.access, failingOn: list, handle: add),
            PageRoute(.get, "/hooks/{id}", Self.access) { request in try await show(request) },
            PageRoute(.post, "/hooks/{id}/pause", Self.access) { request in
                try await change(request, .paused, "Webhook paused. No events are sent until you enable it.")
            },
            PageRoute(.post, "/hooks/{id}/start", Self.access) { request in
                try await change(request, .active, "The webhook is enabled and will receive new events from now on.")
            },
            PageRoute(.post, "/hooks/{id}/remove", Self.access) { request in
                try await change(request, .removed, "Webhook removed.")
            },
            PageRoute(.post, "/hooks/{id}/secret", Self.access, handle: renewSecret),
            PageRoute(.post, "/hooks/{id}/test", Self.access) { request in
                try await send(request) { try await hooks.test($0, request.command()) }
            },
            PageRoute(.post, "/hooks/{id}/deliveries/{delivery}/resend", Self.access) { request in
                try await send(request) {
                    try await hooks.resend(try request.parameter("delivery"), of: $0, request.command())
                }
            },
        ]
    }

    // MARK: - The list

    private func list(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let all = try hooks.list(visibleTo: request.person())
        let failing = try await hooks.failing(visibleTo: request.person())
        let model: Model = [
            "isAdministrator": request.caller?.role == .systemAdministrator, "url": request.form["url"] ?? "",
            "ocn": request.form["ocn"] ?? "", "isEmpty": all.isEmpty,
            "choices": NumberEvent.Kind.allCases.map { ["name": $0.rawValue, "text": $0.words] as Model },
            "rows": all.sorted { $0.record.createdAt > $1.record.createdAt }.map {
                Self.model($0.record, failing, request.site)
            },
        ]
        return request.page("hooks", title: "Webhooks", model, problem: problem)
    }

    private func add(_ request: PageRequest) async throws -> Response {
        guard let text = request.form["url"] else { throw Explanation.field("url", "is required") }
        guard let address = WebAddress(text) else { throw Explanation.field("url", WebAddress.rule) }
        let kinds = request.form.all("kind").compactMap { NumberEvent.Kind(rawValue: $0) }
        let draft = HookDraft(address: address, kinds: kinds, ocn: try request.ocn("ocn") ?? request.caller?.ocn)
        return secretPage(try await hooks.add(draft, request.command()), request)
    }

    private func secretPage(_ made: NewHook, _ request: PageRequest) -> Response {
        request.page(
            "secret",
            title: "Webhook signing secret",
            [
                "secret": made.secret?.text ?? "", "isShown": made.secret != nil, "what": "Signing secret for",
                "name": made.hook.record.title,
                "back": "/hooks/" + made.hook.record.id,
            ]
        )
    }

    // MARK: - One webhook

    private func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let id = try request.parameter("id")
        let hook = try hooks.show(id, visibleTo: request.person()).record
        let deliveries = (try? await hooks.deliveries(of: id, for: request.person())) ?? []
        var model = Self.model(hook, try await hooks.failing(visibleTo: request.person()), request.site)
        model["deliveryNote"] = hooks.note(about: hook) ?? ""
        model["isBounded"] = request.caller?.enforcedBoundary != nil
        model["isGone"] = hook.state == .gone
        model["isEmpty"] = deliveries.isEmpty && hooks.note(about: hook) == nil
        model["rows"] = deliveries.prefix(100).map { delivery -> Model in
            let number = (try? JSONValue(parsing: Array(delivery.body.utf8)))?["data"]?["number"]?.string
            var row: Model = [
                "id": delivery.id, "hook": id, "event": delivery.event, "type": delivery.type, "state": delivery.state,
                "isSent": delivery.state == "sent", "isFailed": delivery.state == "failed",
                "attempts": delivery.attempts == 1 ? "1 attempt" : "\(delivery.attempts) attempts",
                "answer": delivery.answer ?? "", "queued": request.site.timeModel(delivery.queuedAt),
                "canResend": hook.state == .active, "body": delivery.body,
            ]
            if let number = number.flatMap({ TelephoneNumber(e164: $0) }) {
                row["number"] = request.site.numberModel(number)
            }
            return row
        }
        return request.page("hook", title: "Webhook", model, problem: problem)
    }

    private func change(_ request: PageRequest, _ state: HookState, _ notice: String) async throws -> Response {
        let id = try request.parameter("id")
        _ = try await hooks.change(id, HookEdit(state: state), request.command())
        return request.redirect(state == .removed ? "/hooks" : "/hooks/" + id.percentEncoded, notice: notice)
    }

    private func renewSecret(_ request: PageRequest) async throws -> Response {
        let id = try request.parameter("id")
        return secretPage(try await hooks.renewSecret(of: id, request.command()), request)
    }

    private func send(_ request: PageRequest, _ send: (String) async throws -> HookDelivery) async throws
        -> Response
    {
        let id = try request.parameter("id")
        let delivery = try await send(id)
        let answer = delivery.answer.map { ": " + $0.replacing("|", with: " ") } ?? ""
        return request.redirect(
            "/hooks/" + id.percentEncoded,
            notice: "The event is \(delivery.state)\(answer)".asSentence
        )
    }

    private static func model(_ hook: HookRecord, _ failing: Set<String>, _ site: Site) -> Model {
        let isFailing = failing.contains(hook.id)
        var model: Model = [
            "id": hook.id, "url": hook.title, "state": isFailing ? "failing" : hook.state.rawValue,
            "isActive": hook.state == .active,
            "isFailing": isFailing, "isHealthy": hook.state == .active && !isFailing,
            "kinds": hook.kinds.map(\.words).joined(separator: ", "), "madeBy": hook.madeBy,
            "created": site.timeModel(hook.createdAt),
        ]
        if let carrier = site.carrierModel(hook.ocn) { model["carrier"] = carrier }
        return model
    }
}

extension HookRecord {
    fileprivate var title: String { url.unlessSealed ?? "Webhook \(id)" }
}

extension NumberEvent.Kind {
    fileprivate var words: String {
        switch self {
        case .allocate: "allocations"
        case .release: "releases"
        case .port: "ports"
        case .update: "other changes"
        }
    }
}
