import Formats
import Numbering

extension API {
    /// An area code, with its status, location and aging periods.
    public struct AreaCodeDetails: ResponseBody {
        public static let shape = Shape(Self(), named: "AreaCode")
        public let areaCode = Member("areaCode", .areaCode)
        public let status = Member("status", .openChoice(AreaCodeState.self))
        public let deactivation = Deactivation()
        public let kind = Member("kind", .openChoice(AreaCodeKind.self))
        public let place = Member("place", nullable: .text)
        public let country = Member("country", nullable: .text)
        public let latitude = Member("latitude", nullable: .decimal)
        public let longitude = Member("longitude", nullable: .decimal)
        public let timeZone = Member("timeZone", nullable: .text)
        public let overlay = Member("overlay", nullable: .text)
        public let aging = Member("aging", .object(AgingPeriods.self))
        public let version = Member("version", .version)
        public let updatedAt = Member("updatedAt", .time)
    }

    /// Whether an area code's numbers can be allocated. It is `closing` during a two-phase deactivation.
    @nonexhaustive(warn)
    public enum AreaCodeState: String, CaseIterable, Sendable {
        case open, closed, closing
    }

    public struct AgingPeriods: ResponseBody {
        public static let shape = Shape(Self())
        public let residentialDays = Member("residentialDays", .count)
        public let businessDays = Member("businessDays", .count)
    }

    public struct AreaCodeDraft: RequestBody {
        public static let shape = Shape(Self(), named: "AreaCodeAddition")
        public let areaCode = Member("areaCode", .anyAreaCode)
        public let fields = AreaCodeChange()
    }

    public struct AreaCodeChange: RequestBody {
        public static let shape = Shape(Self())
        public let status = Member("status", optional: .choice(AreaCodeStatus.self))
        public let kind = Member("kind", optional: .choice(AreaCodeKind.self))
        public let place = Member("place", clearable: .text)
        public let country = Member("country", clearable: .text)
        public let timeZone = Member("timeZone", clearable: .text)
        public let overlay = Member("overlay", clearable: .text)
        public let latitude = Member("latitude", optional: .decimal(-90...90), "Requires longitude.")
        public let longitude = Member("longitude", optional: .decimal(-180...180), "Requires latitude.")
        public let aging = Member("aging", optional: .object(AgingChange.self))
    }

    /// New aging periods. An omitted period keeps its current value.
    public struct AgingChange: RequestBody {
        public static let shape = Shape(Self())
        public let residentialDays = Member("residentialDays", optional: .integer(45...90))
        public let businessDays = Member("businessDays", optional: .integer(45...365))
    }
}

extension ValueType where Value == AreaCode {
    /// An area code whose error message also shows how to write one outside +1.
    package static let anyAreaCode = string(
        "must be an area code, such as 212 or 44-20", schema: ["minLength": 1, "maxLength": 20],
        parse: { AreaCode($0) }
    )
}
