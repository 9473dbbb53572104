import Numbering

/// A search for available numbers.
public struct AvailableQuery: Hashable, Sendable {
    /// Where to search. The `.everywhere` case covers all open geographic area codes in ascending order.
    package enum Place: Hashable, Sendable {
        case everywhere
        /// An area code of the place directory, 200...999.
        case areaCode(UInt16)
        /// The numbers that start with a country code, and perhaps an area code, in a country without places.
        case prefix(TelephoneNumber)
        case block(BlockPrefix)
        /// Area codes in order of their distance from a point.
        case near(GeographicPosition)
        /// The area codes in a region, such as `NY`, in ascending order.
        case region(String)
        /// CO codes that have a block in this rate center, in ascending order.
        case rateCenter(RateCenter)
        /// The area codes of a town or postal code, starting with the town's CO codes, and then the nearest others.
        case town(Numbering.Place)
        /// The numbers that satisfy several filters. A town then stands for its own area codes only.
        case all([Place])

        /// The filters that this place combines.
        package var filters: [Place] {
            if case .all(let filters) = self { filters } else { [self] }
        }
    }

    package var place: Place
    package var pattern: NumberPattern
    /// The carrier that wants the numbers. That carrier's blocks are searched first. If the value is `nil`, only the
    /// open pool is searched.
    public var ocn: OCN?
    /// The cursor from the previous page.
    public var cursor: AvailableCursor?
    public var limit: Int
    /// Whether a page is either empty or a run of `limit` consecutive numbers in one CO code.
    public var isConsecutive = false

    /// The most consecutive numbers that can be searched for or ordered.
    public static let longestRun = 1_000

    var flaw: FieldError? {
        guard isConsecutive, !(1...Self.longestRun).contains(limit) else { return nil }
        return FieldError(field: "consecutive", value: "\(limit)", rule: "must be 1 to \(Self.longestRun) numbers")
    }

    package init(place: Place, pattern: NumberPattern = .any, ocn: OCN? = nil, limit: Int) {
        self.place = place
        self.pattern = pattern
        self.ocn = ocn
        self.limit = limit
    }
}
