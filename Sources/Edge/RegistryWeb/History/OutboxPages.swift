import Hummingbird
import Numbering
import Registry

/// `/outbox`: the messages that a demo node stored instead of sending.
struct OutboxPages: Sendable {
    let messages: Messages

    var handlers: [PageHandler] {
        [PageHandler(.get, "/outbox", .operation(.readOutbox), handle: show)]
    }

    private func show(_ request: PageRequest) async throws -> Response {
        let entries = try messages.outbox(for: request.person())
        return request.page(
            "outbox",
            title: "Outbox",
            [
                "isEmpty": entries.isEmpty,
                "rows": entries.prefix(200).map { Self.display($0, request.site) },
            ]
        )
    }

    private static func display(_ entry: DevelopmentOutbox.Entry, _ site: Site) -> Display {
        var display: Display = ["time": site.timeDisplay(entry.time)]
        switch entry.recipient {
        case .mail(let mail, let name):
            display["to"] = mail.text
            display["name"] = name
        case .telephone(let number), .sms(let number), .voice(let number):
            display["to"] = site.configuration.national(number)
        }
        let (channel, icon) =
            switch entry.rendering {
            case .mail, nil: ("Email", "envelope")
            case .sms: ("SMS", "phone")
            case .voice: ("Phone call", "telephone")
            }
        let (text, code) = (entry.rendering?.text ?? "", entry.event?.code ?? "")
        display["channel"] = channel
        display["icon"] = icon
        if case .mail(let subject, _) = entry.rendering { display["subject"] = subject }
        display["paragraphs"] = text.split(separator: "\n").map {
            ["text": String($0), "isCode": $0 == code] as Display
        }
        // A call spells its code out, which can't be copied.
        display["spelled"] = text.contains(code) ? "" : code
        return display
    }
}
