import Hummingbird
import Numbering
import Registry

/// `/outbox`: the messages that a demo node stored instead of sending.
struct OutboxPages: Sendable {
    let messages: Messages

    var routes: [PageRoute] {
        [PageRoute(.get, "/outbox", .operation(.readOutbox), handle: show)]
    }

    private func show(_ request: PageRequest) async throws -> Response {
        let entries = try messages.outbox(for: request.person())
        return request.page(
            "outbox",
            title: "Outbox",
            [
                "isEmpty": entries.isEmpty,
                "rows": entries.prefix(200).map { Self.model($0, request.site) },
            ]
        )
    }

    private static func model(_ entry: DevelopmentOutbox.Entry, _ site: Site) -> Model {
        var model: Model = ["time": site.timeModel(entry.time)]
        switch entry.recipient {
        case .mail(let mail, let name):
            model["to"] = mail.text
            model["name"] = name
        case .telephone(let number), .sms(let number), .voice(let number):
            model["to"] = site.configuration.national(number)
        }
        let (channel, icon) =
            switch entry.rendering {
            case .mail, nil: ("Email", "envelope")
            case .sms: ("SMS", "phone")
            case .voice: ("Phone call", "telephone")
            }
        let (text, code) = (entry.rendering?.text ?? "", entry.event?.code ?? "")
        model["channel"] = channel
        model["icon"] = icon
        if case .mail(let subject, _) = entry.rendering { model["subject"] = subject }
        model["paragraphs"] = text.split(separator: "\n").map { ["text": String($0), "isCode": $0 == code] as Model }
        // A call spells its code out, which can't be copied.
        model["spelled"] = text.contains(code) ? "" : code
        return model
    }
}
