import Formats
import Numbering

/// An ignored column in a list of numbers whose heading plainly names a status, and what its cells have said so far.
///
/// Lists of numbers can have any extra columns, so this test is narrower than the one for inventories: `Line Usage` is
/// suspect, but `Data Usage` and `Payment Status` are not.
struct SuspectColumn: Sendable {
    private enum Kind: Equatable {
        case status
        /// A status, or the state of an address.
        case state
        /// A status, or an amount.
        case usage
        /// A status, or a yes that means that the number is free.
        case availability
        /// A yes or no, with the answer that a number in service has.
        case flag(inService: Bool)
    }

    private static let numberSubjects = [
        "", "line", "number", "phone", "phonenumber", "tn", "did", "service", "current", "inventory", "assignment",
        "pstnassignment", "lifecycle", "is",
    ]
    private static let otherSubjects = ["subscriber", "subscription", "account"]
    private static let kinds: [String: Kind] = [
        "status": .status, "statuscode": .status, "stat": .status, "disposition": .status, "lifecycle": .status,
        "availability": .availability, "state": .state, "usage": .usage, "active": .flag(inService: true),
        "inservice": .flag(inService: true), "inuse": .flag(inService: true), "assigned": .flag(inService: true),
        "available": .flag(inService: false), "spare": .flag(inService: false), "disconnected": .flag(inService: false),
    ]

    /// Words that mean "not in service" without saying which state the number is in, and parts of such words.
    private static let outOfServiceWords: Set<String> = ["no", "n", "false", "0", "off", "dead", "down", "oos", "disc"]
    private static let outOfServiceParts = [
        "inactiv", "deactiv", "disabled", "disconnect", "suspend", "terminated", "cancel", "deleted", "removed",
        "expired", "closed", "retired", "decommission", "blocked", "portedout", "portedaway", "notin", "notactiv",
        "notused", "notworking", "nonworking", "noservice", "outofservice", "unassigned", "unallocated", "offline",
    ]

    let place: Int
    private let kind: Kind
    /// Whether the heading is about the number, unlike `Account Status`, or `Usage` with values such as `Voice`.
    private let isAboutNumber: Bool
    /// The first value that is not recognized.
    private(set) var unknown: String?
    /// The first row's normalized value, and whether a later row had another.
    private var first: String?
    private var isMixed = false

    /// Whether the column is acceptable only because all its rows have the same value.
    var mustBeUniform: Bool { isAboutNumber && unknown != nil }

    /// Returns `nil` if the column's heading doesn't name a status.
    init?(_ place: Int, _ places: ColumnPlaces) {
        let name = ColumnPlaces.plainName(places.name(place))
        let subjects = (Self.numberSubjects + Self.otherSubjects).filter(name.hasPrefix)
        let matches = subjects.compactMap { subject in
            Self.kinds[String(name.dropFirst(subject.count))].map { (subject: subject, kind: $0) }
        }
        guard let match = matches.first else { return nil }
        (self.place, kind) = (place, match.kind)
        isAboutNumber = !Self.otherSubjects.contains(match.subject) && name != "usage"
    }

    /// Takes in a row's cell, with the state that it stands for. Returns whether the column can still be ignored.
    mutating func accepts(_ cell: String, _ state: InventoryState?) -> Bool {
        let word = ColumnPlaces.plainName(cell)
        isMixed = isMixed || word != first ?? word
        first = first ?? word
        if let state {
            guard state.isAssigned else { return false }
        } else if !isNeutral(cell) {
            guard !meansOutOfService(word) else { return false }
            unknown = unknown ?? cell
        }
        return !(mustBeUniform && isMixed)
    }

    /// Whether a cell that is not a state says nothing against the number being in service.
    private func isNeutral(_ cell: String) -> Bool {
        guard let first = cell.first else { return true }
        switch kind {
        case .status, .availability: return false
        case .state: return cell.utf8.count == 2
        case .usage: return first.isNumber
        case .flag(let inService): return YesOrNo.read(cell) != !inService
        }
    }

    private func meansOutOfService(_ word: String) -> Bool {
        if case .flag = kind { return true }
        if kind == .availability, YesOrNo.read(word) == true { return true }
        return Self.outOfServiceWords.contains(word) || word.hasAny(of: Self.outOfServiceParts)
    }
}
