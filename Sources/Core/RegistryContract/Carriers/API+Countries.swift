import Formats
import Numbering

extension API {
    /// A country and its numbering plan.
    public struct Country: ResponseBody {
        public static let shape = Shape(Self())
        public let country = Member("country", .text, "The ISO 3166 code, such as GB.")
        public let name = Member("name", .text)
        public let code = Member("code", .count, "The country calling code, such as 44.")
        public let isHome = Member(
            "isHome", .boolean, "Whether numbers without a country code are read as this country's.")
        public let version = Member("version", .version, "0 for the built-in plan of +1.")
        public let updatedAt = Member("updatedAt", nullable: .time)
        public let plan = Member("plan", .plan, "The keys of a plan file, with every single value as a string.")
        public let warnings = Member.warnings
    }

    public struct CountryDraft: RequestBody {
        public static let shape = Shape(Self())
        public let plan = Member("plan", .plan, "The keys of a plan file.")
    }
}

extension ValueType where Value == PlanValue {
    fileprivate static let plan = ValueType(schema: ["type": "object"]) { (json) throws(Violation) in
        try PlanValue(json, depth: 0)
    } write: {
        $0.json
    }
}

extension ValueType where Value == String {
    package static let country = text(1...4)
}

extension Member where Value == String? {
    package static let countryFilter = Member("country", optional: .country, "Filter by country, such as GB or 44.")
    static let importCountry = Member(
        "country", optional: .country, "The country of numbers without a country code. Defaults to the home country.")
}

extension PlanValue {
    fileprivate init(_ json: JSONValue, depth: Int) throws(Violation) {
        guard depth <= Self.maximumDepth else { throw Violation("is nested too deeply") }
        switch json {
        case .null: self = []
        case .bool(let value): self = .text("\(value)")
        case .number(let text), .string(let text): self = .text(text)
        case .array(let items):
            self = .list(try items.map { (item) throws(Violation) in try Self(item, depth: depth + 1) })
        case .object(let members):
            self = .map(
                try members.map { (member) throws(Violation) in
                    .init(member.name, try Self(member.value, depth: depth + 1))
                })
        }
    }

    fileprivate var json: JSONValue {
        switch self {
        case .text(let text): .string(text)
        case .list(let items): .array(items.map(\.json))
        case .map(let members): .object(members.map { .init($0.key, $0.value.json) })
        }
    }
}
