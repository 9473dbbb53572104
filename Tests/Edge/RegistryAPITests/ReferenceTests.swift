import Formats
import HTTPTypes
import NIOCore
import Numbering
import RegistryContract
import RegistryHTTP
import Testing

@Suite("The generated reference pages")
struct ReferenceTests {
    @Test("PRIVACY has the classification's tables")
    func privacy() throws {
        try GeneratedDocs.expect("docs/concepts/PRIVACY.md", has: PrivacyTables.all)
    }

    @Test("SCOPES has the authorization table and each endpoint's scopes")
    func scopes() throws {
        try GeneratedDocs.expect("docs/reference/SCOPES.md", has: ScopeTables.all)
    }

    @Test("ERRORS lists every error code")
    func errors() throws {
        let rows = ProblemCode.allCases.sorted { ($0.status.code, $0.rawValue) < ($1.status.code, $1.rawValue) }
            .map { ["`\($0.rawValue)`", "\($0.status.code)", $0.title, $0.explanation] }
        let table = GeneratedDocs.table(["Code", "HTTP status", "Title", "Explanation"], rows)
        try GeneratedDocs.expect("docs/reference/ERRORS.md", has: [("codes", table)])
    }

    @Test("FIELDS lists every field of a number, with the console's help")
    func fields() throws {
        let help =
            try GeneratedDocs.read("Sources/Edge/RegistryWeb/Files/fields.txt").split(separator: "\n")
            .map { $0.split(separator: "\t").map(String.init) } + PlainField.all.map { [$0.name, $0.label, $0.help] }
        // The console's help for these is a hint for filling in a form.
        let meanings: [NumberField: String] = [
            .password: "The subscriber's password, stored as a hash.",
            .accessCode: "A one-time code for an invitation or a password reset, stored as a hash.",
        ]
        // An update can't set these, but each has requests of its own.
        let setters: [NumberField: String] = [
            .lock: "Carrier or owner, with `e164 number lock` and `e164 number unlock`",
            .pin: "Carrier or owner, with `e164 port pin`",
            .password: "The subscriber, by changing or resetting it",
            .state: "Carrier, with commands such as `e164 number suspend`",
        ]
        let rows = try NumberField.allCases.map { field in
            let entry = try #require(help.first { $0[0] == field.name }, "\(field.name) has no help")
            let editors: String =
                switch field.editors {
                case .registry: setters[field] ?? "Set automatically"
                case .carrier: "Carrier"
                case .carrierAndSubscriber: "Carrier, owner"
                }
            return ["`\(field.name)`", meanings[field] ?? entry[2], editors]
        }
        let table = GeneratedDocs.table(["Field", "Meaning", "Who can edit it"], rows)
        try GeneratedDocs.expect("docs/reference/FIELDS.md", has: [("fields", table)])
    }

    @Test("openapi.json is the document that a node serves")
    func openAPI() async throws {
        let document = try #require(try await APIFixture().ask(.get, "/v1/openapi.json").json)
        try GeneratedDocs.expect("docs/reference/openapi.json", is: Self.text(document, depth: 0) + "\n")
    }

    /// Puts each part of an operation or a schema on its own line, so that a change makes a small diff.
    private static func text(_ value: JSONValue, depth: Int) -> String {
        guard depth < 4, let members = value.members, !members.isEmpty else {
            var writer = JSONWriter()
            writer.value(value)
            return String(buffer: writer.buffer)
        }
        let indent = String(repeating: "  ", count: depth)
        let lines = members.map {
            "\(indent)  \(text(.string($0.name), depth: 0)): \(text($0.value, depth: depth + 1))"
        }
        return "{\n" + lines.joined(separator: ",\n") + "\n\(indent)}"
    }
}
