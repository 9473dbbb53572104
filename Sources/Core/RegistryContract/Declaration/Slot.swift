import Formats

/// The part of a `Member` that does not depend on its Swift type.
package final class Slot: Sendable {
    /// How a member can be left out. `Member` explains the cases.
    enum Presence {
        case required, optional, neverNull, nullable, clearable
    }

    package let name: String
    /// The other names that a request can use: camelCase for a snake_case name and the reverse, and American spellings.
    let aliases: [String]
    package let syntax: Syntax
    package let about: String?
    private let presence: Presence
    private let defaultValue: JSONValue?

    init(_ name: String, _ syntax: Syntax, _ presence: Presence, _ about: String?, default value: JSONValue? = nil) {
        self.name = name
        self.syntax = syntax
        self.presence = presence
        self.about = about
        defaultValue = value
        let spellings = Spelling.american[name].map { [name, $0] } ?? [name]
        aliases = spellings.flatMap { [$0, Self.otherSpelling(of: $0)] }.filter { $0 != name }
    }

    func isNamed(_ text: String) -> Bool { text == name || aliases.contains(text) }

    package var isRequired: Bool { presence == .required }

    func check(_ json: JSONValue) throws(Violation) {
        switch (presence, json) {
        case (.required, .null): throw Violation("is required")
        case (.neverNull, .null): throw Violation("must not be null; omit it instead")
        case (_, .null), (.clearable, .string("")): return
        default: try syntax.check(json)
        }
    }

    /// Returns the member's JSON Schema in a shape with this role.
    package func schema(in role: Layout.Role) -> JSONValue {
        var schema = syntax.schema
        if presence == .clearable, let pattern = schema["pattern"]?.string {
            schema = schema.setting("pattern", .string("^$|" + pattern))
        }
        if presence == .nullable || presence == .clearable || (presence == .optional && role == .requestBody) {
            schema = schema.allowingNull
        }
        // Generated clients send a declared default, which would override the value of a record that is updated.
        if let defaultValue, role == .query { schema = schema.setting("default", defaultValue) }
        if let about, role != .query { schema = schema.setting("description", .string(about)) }
        return schema
    }

    static func otherSpelling(of name: String) -> String {
        let words = name.split(separator: "_")
        guard words.count == 1 else {
            return words.dropFirst().reduce(String(words[0])) { $0 + $1.prefix(1).uppercased() + $1.dropFirst() }
        }
        // An abbreviation in capitals is one word: `gainingOCN` becomes `gaining_ocn`.
        return zip(name, " " + name).map { letter, previous in
            (letter.isUppercase && previous.isLowercase ? "_" : "") + letter.lowercased()
        }.joined()
    }
}
