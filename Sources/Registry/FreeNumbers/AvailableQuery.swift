import Numbering

/// A search for available numbers.
public struct AvailableQuery: Hashable, Sendable {
    /// Where to search. The `.everywhere` case covers all open geographic area codes in ascending order.
    public enum Place: Hashable, Sendable {
        case everywhere
        /// An area code under +1, 0...999.
        case areaCode(UInt16)
        /// The numbers outside +1 that start with a country code, or with a country code and an area code.
        case abroad(TelephoneNumber)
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
        public var filters: [Place] {
            if case .all(let filters) = self { filters } else { [self] }
        }
    }

    public var place: Place
    public var pattern: NumberPattern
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

    public init(place: Place, pattern: NumberPattern = .any, ocn: OCN? = nil, limit: Int) {
        self.place = place
        self.pattern = pattern
        self.ocn = ocn
        self.limit = limit
    }
}

/// The position of a search: an area code, a phase and a number.
public struct AvailableCursor: Hashable, Sendable, CustomStringConvertible {
    /// The NPA, or 0 outside +1.
    var areaCode: UInt16
    var phase: Phase
    var position: TelephoneNumber

    /// A carrier's own blocks are searched first, then the open pool in the requested town, and then the rest of
    /// the open pool.
    enum Phase: String, Hashable, Sendable {
        case own = "o"
        case town = "t"
        case pool = "p"
    }

    init(areaCode: UInt16, phase: Phase, position: TelephoneNumber) {
        self.areaCode = areaCode
        self.phase = phase
        self.position = position
    }

    /// Creates a cursor at the start of an area code.
    init(start areaCode: UInt16, phase: Phase) {
        guard let position = TelephoneNumber(value: 10_002_000_000 + UInt64(areaCode) * 10_000_000) else {
            preconditionFailure("eleven digits make a number")
        }
        self.init(areaCode: areaCode, phase: phase, position: position)
    }

    /// Parses the format that `description` produces.
    public init?(_ text: some StringProtocol) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0].utf8.count <= 3, let areaCode = UInt16(parts[0]),
            let phase = Phase(rawValue: String(parts[1])), let position = TelephoneNumber(digits: parts[2]),
            position.nanp == nil ? areaCode == 0 : areaCode >= 200
        else { return nil }
        self.init(areaCode: areaCode, phase: phase, position: position)
    }

    /// The cursor as text, such as `"212-p-12125550123"`.
    public var description: String { "\(areaCode)-\(phase.rawValue)-\(position.digits)" }
}
