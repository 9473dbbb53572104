import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/hooks`: webhooks and their deliveries. Secrets are shown only once.
struct HookPages: Sendable {
    let hooks: Hooks

    private static let access: PageHandler.Access = .operation(.manageHooks)

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/hooks", Self.access) { request in try await list(request) },
            PageHandler(.post, "/hooks", Self.access, failingOn: list, handle: add),
            PageHandler(.get, "/hooks/{id}", Self.access) { request in try await show(request) },
            PageHandler(.post, "/hooks/{id}/pause", Self.access) { request in
                try await change(request, .paused, "Webhook paused. No events are sent until you enable it.")
            },
            PageHandler(.post, "/hooks/{id}/start", Self.access) { request in
                try await change(request, .active, "The webhook is enabled and will receive new events from now on.")
            },
            PageHandler(.post, "/hooks/{id}/remove", Self.access) { request in
                try await change(request, .removed, "Webhook removed.")
            },
            PageHandler(.post, "/hooks/{id}/secret", Self.access, handle: renewSecret),
            PageHandler(.post, "/hooks/{id}/test", Self.access) { request in
                try await send(request) { try await hooks.test($0, request.command()) }
            },
            PageHandler(.post, "/hooks/{id}/deliveries/{delivery}/resend", Self.access) { request in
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
        let display: Display = [
            "isAdministrator": request.caller?.role == .systemAdministrator, "url": request.form["url"] ?? "",
            "ocn": request.form["ocn"] ?? "", "isEmpty": all.isEmpty,
            "choices": NumberEvent.Kind.allCases.map { ["name": $0.rawValue, "text": $0.words] as Display },
            "rows": all.sorted { $0.record.createdAt > $1.record.createdAt }.map {
                Self.display($0.record, failing, request.site)
            },
        ]
        return request.page("hooks", title: "Webhooks", display, problem: problem)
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
        var display = Self.display(hook, try await hooks.failing(visibleTo: request.person()), request.site)
        display["deliveryNote"] = hooks.note(about: hook) ?? ""
        display["isBounded"] = request.caller?.enforcedBoundary != nil
        display["isGone"] = hook.state == .gone
        display["isEmpty"] = deliveries.isEmpty && hooks.note(about: hook) == nil
        display["rows"] = deliveries.prefix(100).map { delivery -> Display in
            let number = (try? JSONValue(parsing: Array(delivery.body.utf8)))?["data"]?["number"]?.string
            var row: Display = [
                "id": delivery.id, "hook": id, "event": delivery.event, "type": delivery.type, "state": delivery.state,
                "isSent": delivery.state == "sent", "isFailed": delivery.state == "failed",
                "attempts": delivery.attempts == 1 ? "1 attempt" : "\(delivery.attempts) attempts",
                "answer": delivery.answer ?? "", "queued": request.site.timeDisplay(delivery.queuedAt),
                "canResend": hook.state == .active, "body": delivery.body,
            ]
            if let number = number.flatMap({ TelephoneNumber(e164: $0) }) {
                row["number"] = request.site.numberDisplay(number)
            }
            return row
        }
        return request.page("hook", title: "Webhook", display, problem: problem)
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

    private static func display(_ hook: HookRecord, _ failing: Set<String>, _ site: Site) -> Display {
        let isFailing = failing.contains(hook.id)
        var display: Display = [
            "id": hook.id, "url": hook.title, "state": isFailing ? "failing" : hook.state.rawValue,
            "isActive": hook.state == .active,
            "isFailing": isFailing, "isHealthy": hook.state == .active && !isFailing,
            "kinds": hook.kinds.map(\.words).joined(separator: ", "), "madeBy": hook.madeBy,
            "created": site.timeDisplay(hook.createdAt),
        ]
        if let carrier = site.carrierDisplay(hook.ocn) { display["carrier"] = carrier }
        return display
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
