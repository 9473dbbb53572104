import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// Lists, adds, changes and removes custom fields.
struct FieldPages: Sendable {
    let fields: CustomFields

    private static let access = PageHandler.Access.operation(.importNumbers)
    private static let kinds: [(CustomField.Kind, String)] = [
        (.text, "Text"), (.number, "Number"), (.yesOrNo, "Yes or no"), (.choice, "Choice"),
    ]
    private static let readers: [(FieldPrivacy, String)] = [
        (.audited, "The carrier and the registry"), (.private, "Only the carrier"),
        (.personal, "The owner, the carrier and the registry (personal data)"),
        (.shared, "The owner, all carriers and the registry"), (.public, "Everyone"),
    ]

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/fields", Self.access) { request in try await list(request) },
            PageHandler(.post, "/fields", Self.access) { request in
                try await finish(request, "Field saved.") { try await save(request) }
            },
            PageHandler(.post, "/fields/{name}/remove", Self.access) { request in
                try await finish(request, "Field removed.") {
                    try await fields.change(.remove(request.parameter("name")), request.command())
                }
            },
        ]
    }

    private func list(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let (caller, form) = (try request.person(), request.form)
        let all = try await fields.list(for: caller)
        let isOwn = { (field: CustomField) in !field.isRemoved && fields.owner(of: field, for: caller) == caller.carrier
        }
        let edited = (form["edit"] ?? request.query["edit"]).flatMap(all.filter(isOwn).named)
        var display: Display = [
            "isAdministrator": caller.carrier == nil, "isEmpty": all.isEmpty, "edited": edited?.name ?? "",
            "hasChoices": edited?.kind ?? .choice == .choice,
            "choices": form.raw("choices") ?? edited?.choices.joined(separator: ", ") ?? "",
            "description": form.raw("description") ?? edited?.help ?? "",
            "kinds": Choices.display(Self.kinds.map { ($0.rawValue, $1) }, chosen: form["kind"]),
            "classes": Choices.display(Self.readers.map { ($0.rawValue, $1) }, chosen: form["privacy"]),
        ]
        display["rows"] = all.map { field -> Display in
            let kind = Self.kinds.first { $0.0 == field.kind }?.1
            return [
                "name": field.name, "help": field.help, "isOwn": isOwn(field), "isRemoved": field.isRemoved,
                "kind": field.kind == .choice ? field.choices.joined(separator: ", ") : kind ?? "",
                "readers": Self.readers.first { $0.0 == field.handling.privacy }?.1 ?? "",
                "onPort": field.handling.survivesPort ? "Kept" : "Cleared",
            ]
        }
        return request.page("fields", title: "Custom fields", display, problem: problem)
    }

    private func save(_ request: PageRequest) async throws -> Versioned<FieldCatalog> {
        let (form, command) = (request.form, try request.command())
        let (choices, help) = (CustomField.choices(in: form["choices"] ?? ""), form["description"] ?? "")
        if let name = form["edit"] {
            return try await fields.change(.update(name, choices: choices, help: help), command)
        }
        let privacy: FieldPrivacy = try form.choice("privacy") ?? command.caller.defaultPrivacy
        let field = CustomField(
            name: (form["name"] ?? "").lowercased().replacing(" ", with: "_"),
            kind: try form.choice("kind") ?? .text,
            choices: form["kind"] == CustomField.Kind.choice.rawValue ? choices : [],
            handling: FieldHandling(privacy, survivesPort: form.flag("survivesPort")),
            help: help
        )
        return try await fields.add(field, command)
    }

    private func finish(
        _ request: PageRequest,
        _ notice: String,
        _ change: () async throws -> Versioned<FieldCatalog>
    ) async throws -> Response {
        try await request.failing(on: list) {
            _ = try await change()
            return request.redirect("/fields", notice: notice)
        }
    }
}

extension PageRequest {
    /// The custom fields whose values the caller can see on the numbers that it lists, with removed ones.
    var customFields: [CustomField] {
        records.customFields.known(to: caller).filter { $0.handling.privacy != .private || caller?.carrier != nil }
    }
}
