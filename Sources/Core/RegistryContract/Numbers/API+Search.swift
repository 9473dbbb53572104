import Formats
import Numbering

extension API {
    /// Where to search for available numbers, and which digits they must have. A number must satisfy all filters.
    public struct SearchFilters: RequestBody {
        public static let shape = Shape(Self())
        public let country = Member.countryFilter
        public let areaCode = Member.areaCodeFilter
        public let block = Member.blockFilter
        public let near = Member("near", optional: .searchTerm(3...60), "Search near this point, such as 40.71,-74.01.")
        public let zip = Member(
            "zip", optional: .searchTerm(1...10), "Search in this postal code's area codes, then nearby.")
        public let place = Member(
            "place", optional: .searchTerm(1...100), "A state, such as NY, or a city to search in and near.")
        public let rateCenter = Member(
            "rateCentre", optional: .searchTerm(1...60), "Search in this rate center, such as BELLEVUE or BELLEVUE, WA."
        )
        public let startsWith = Member(
            "startsWith", optional: .searchTerm(1...32),
            "The first digits after the area code. Letters map to keypad digits."
        )
        public let endsWith = Member("endsWith", optional: .searchTerm(1...32), "The last digits of the number.")
        public let contains = Member(
            "contains", optional: .searchTerm(1...32), "Digits that appear anywhere after the area code.")
    }

    public struct AvailableNumberQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let filters = SearchFilters()
        public let ocn = Member("ocn", optional: .ocn, "Find numbers that this carrier can allocate.")
        public let consecutive = Member(
            "consecutive", optional: .integer(1...1_000),
            "Return one run of this many numbers in one CO code per page, ignoring `limit`."
        )
        public let cursor = Member.cursor
        public let limit = Member.limit(default: 20)
    }

    public struct FreeNumber: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .number)
        public let place = Member("place", optional: .text, "The number's town or, if that is unknown, its region.")
        public let rateCenter = Member("rateCentre", optional: .text, "The rate center of the number's block.")
        public let spelling = Member(
            "spelling", optional: .text, "The number with the letters that were searched for, such as 212-20-PIZZA.")
    }

    public struct PlaceQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let zip = Member("zip", optional: .text, "A postal code. Give exactly one of zip, near and q.")
        public let near = SearchFilters().near
        public let name = Member("q", optional: .text(2...100), "Search for cities whose names start with this text.")
        public let limit = Member.limit(maximum: 100, default: 10)
    }

    public struct PlaceList: ResponseBody {
        public static let shape = Shape(Self())
        public let items = Member("items", .list(.object(FoundPlace.self)))
    }

    public struct FoundPlace: ResponseBody {
        public static let shape = Shape(Self(), named: "Place")
        public let location = Member("location", .text)
        public let zip = Member("zip", nullable: .text)
        public let city = Member("city", .text)
        public let region = Member("region", .text)
        public let country = Member("country", .text)
        public let areaCodes = Member(
            "areaCodes", optional: .list(.text), "The place's area codes, the main one first.")
        public let latitude = Member("latitude", nullable: .decimal)
        public let longitude = Member("longitude", nullable: .decimal)
        public let meters = Member("metres", optional: .count, "The distance from the point in `near`.")
    }
}

extension ValueType where Value == String {
    /// Text of a limited length, which the handler validates because it can say what is wrong with the text.
    fileprivate static func searchTerm(_ length: ClosedRange<Int>) -> ValueType {
        text.stating("minLength", .number("\(length.lowerBound)")).stating("maxLength", .number("\(length.upperBound)"))
    }
}
