import Formats
import Hummingbird
import Numbering
import Registry

/// `/messages`: this node's messaging providers, their status, and recent deliveries.
struct MessagePages: Sendable {
    let messages: Messages

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/messages", .operation(.readOutbox)) { request in try await show(request) },
            PageHandler(.post, "/messages/test", .operation(.readOutbox), failingOn: show, handle: test),
        ]
    }

    private func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        var display: Display = ["to": request.form["to"] ?? "", "isVoice": request.form["channel"] == "voice"]
        let caller = try request.person()
        // If no messaging provider is configured, there are no deliveries to list, and the page says so.
        let answer = await Answer.of { try await messages.services(for: caller) }
        if answer.refusal != .notFound {
            let services = try answer.get()
            let list = try await messages.list(for: caller)
            display["isSending"] = true
            display["services"] = services.map { Self.display($0, request.site) }
            display["rows"] = list.prefix(100).map { Self.display($0, request.site) }
            display["isEmpty"] = list.isEmpty
        }
        return request.page("messages", title: "Messages", display, problem: problem)
    }

    private func test(_ request: PageRequest) async throws -> Response {
        let text = request.form["to"] ?? ""
        let address =
            try text.contains("@")
            ? request.mailContact("to")
            : request.telephoneContact("to", isVoice: request.form["channel"] == "voice")
        let message = try await messages.test(address, for: request.person())
        let outcome = message.problem.map { "\(message.state): \($0)" } ?? message.state
        let notice = "Test message to \(ContactDisplay.text(address, request.site)): \(outcome)."
        return request.redirect("/messages", notice: notice)
    }

    private static func display(_ service: MessageServiceState, _ site: Site) -> Display {
        var display: Display = [
            "name": service.name, "channel": channel(service.channel), "state": service.state,
            "class": service.state == "fails" ? "tag-bad" : service.state == "works" ? "tag-ok" : "",
            "sent": ProgressText.grouped(service.sentCount), "refused": ProgressText.grouped(service.refusedCount),
            "failed": ProgressText.grouped(service.failedCount), "cause": service.problem ?? "",
        ]
        if let time = service.problemSince { display["since"] = site.timeDisplay(time) }
        return display
    }

    private static func display(_ message: MessageState, _ site: Site) -> Display {
        [
            "what": Self.eventWords(message.event), "channel": channel(message.channel), "node": "n\(message.owner)",
            "state": message.state, "isFailed": message.state == "failed", "attempts": "\(message.attempts)",
            "time": site.timeDisplay(message.queuedAt), "cause": message.problem ?? "",
        ]
    }

    private static func channel(_ name: String) -> String {
        switch name {
        case "sms": "SMS"
        case "voice": "calls"
        default: name
        }
    }

    /// An event's display name, such as `PIN changed` for `pin-changed`.
    private static func eventWords(_ event: String) -> String {
        event.split(separator: "-").map { $0.hasPrefix("pin") ? "PIN" + $0.dropFirst(3) : String($0) }
            .joined(separator: " ")
    }
}
