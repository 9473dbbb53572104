import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/pick/...`: the suggestions that the pickers' script shows as the user types.
struct PickerPages: Sendable {
    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/pick/carriers", .anybody) { request in
                let found = request.offered(request.site.carriers(containing: request.query["q"] ?? ""))
                return Self.respond(found.prefix(PickerText.suggestions).map { request.site.carrier($0.ocn) }, request)
            },
            PageHandler(.get, "/pick/customers", .operation(.manageCustomers)) { request in
                let found = await request.site.customers(
                    containing: request.query["q"] ?? "",
                    caller: try request.person()
                )
                // Suggestions claim nothing about what they leave out.
                return Self.respond(found.outcome.found.map(\.choice), request)
            },
        ]
    }

    private static func respond(_ choices: [String], _ request: PageRequest) -> Response {
        request.json { writer in
            writer.beginArray()
            for choice in choices { writer.string(choice) }
            writer.endArray()
        }
    }
}
