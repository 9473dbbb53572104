import Formats
import Numbering

extension API {
    /// A custom field of numbers.
    public struct Field: ResponseBody {
        public static let shape = Shape(Self(), named: "CustomField")
        public let name = Member("name", .text)
        public let type = Member("type", .openChoice(CustomField.Kind.self))
        public let choices = Member("choices", .list(.text))
        public let privacy = Member("privacy", .openChoice(FieldPrivacy.self))
        public let survivesPort = Member("survivesPort", .boolean)
        public let about = Member("description", .text)
        public let ocn = Member("ocn", nullable: .ocn, "The carrier that defined it, or null for the whole registry.")
        public let isRemoved = Member("isRemoved", .boolean, "Whether its values can only be cleared.")
    }

    public struct FieldDraft: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text, "Lowercase letters, digits and underscores, such as cost_center.")
        public let type = Member("type", .choice(CustomField.Kind.self), default: .text)
        public let choices = FieldUpdate().choices
        public let privacy = Member(
            "privacy", optional: .choice(FieldPrivacy.self),
            "A carrier's fields are private. Others default to audited."
        )
        public let survivesPort = Member(
            "survivesPort", .boolean, default: false, "Whether a value stays with a ported number.")
        public let about = FieldUpdate().about
    }

    public struct FieldUpdate: RequestBody {
        public static let shape = Shape(Self())
        public let choices = Member(
            "choices", optional: .list(.text, limit: 50), "All values of a field of the type choice.")
        public let about = Member("description", optional: .text)
    }
}

extension ValueType where Value == [String: String] {
    static let customValues = ValueType(schema: ["type": "object", "additionalProperties": ["type": "string"]]) {
        (json) throws(Violation) in
        guard let members = json.members else { throw Violation("must be an object") }
        return Dictionary(members.map { ($0.name, $0.value.string ?? "") }) { $1 }
    } write: { values in
        .object(values.sorted { $0.key < $1.key }.map { .init($0.key, .string($0.value)) })
    }
}
