import Hummingbird
import Numbering

/// `/help`: the help page and the glossary of terms, states and fields.
struct HelpPages: Sendable {
    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/help", .anybody) { request in
                let shown = FieldWords.entries.filter { !["code", "place", "zip"].contains($0.name) }
                    .filter { NumberField(rawValue: $0.name).map(request.country.uses) ?? true }
                    .sorted { $0.label.lowercased() < $1.label.lowercased() }
                return request.page(
                    "help",
                    title: "Help and glossary",
                    [
                        "fields": shown.map { entry -> Display in
                            [
                                "name": entry.name, "label": FieldWords.label(entry.name),
                                "help": FieldWords.help(entry.name),
                            ]
                        },
                        "states": Self.states.map { state -> Display in
                            ["state": request.site.stateDisplay(state.0), "help": state.1]
                        },
                    ]
                )
            }
        ]
    }

    private static let states: [(NumberState, String)] = [
        (.available, "An eligible carrier can allocate the number now."),
        (.reserved, "Held for one carrier until the reservation expires."),
        (.assigned, "Assigned and in service."),
        (.suspended, "Assigned, but temporarily out of service."),
        (.aging, "Disconnected and not yet available, so the next subscriber doesn't get misdirected calls."),
        (.intermediate, "Made available to another carrier or a reseller."),
        (.administrative, "Used internally by the registry or a carrier, such as for testing."),
        (.quarantined, "Withheld by the registry, such as after fraud."),
    ]
}
