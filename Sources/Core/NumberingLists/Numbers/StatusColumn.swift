import Formats
import Numbering

/// The column that holds the status of each number. A status is never guessed: a column that might be the status stops
/// the import, and a value that is not recognized rejects its row.
struct StatusColumn: Sendable {
    /// The index of the column, or `nil` if the table has none.
    let place: Int?
    private let mapping: ColumnMapping
    /// The `ActivationState` column of an export from Microsoft Teams.
    private let activation: Int?

    /// Other systems' names. They take precedence over `state`, which those systems use for the state of the US.
    static let otherNames: Set<String> = [
        "status", "numberstate", "numberstatus", "tnstatus", "didstatus", "lifecyclestate", "assignmentstatus",
        "pstnassignmentstatus",
    ]
    static let ownName = NumberField.state.name

    init(_ places: inout ColumnPlaces, otherNames: Set<String>, mapping: ColumnMapping) throws(FieldError) {
        self.mapping = mapping
        let isMapped = mapping.columns.values.contains(Self.ownName)
        let other = isMapped ? nil : try places.take(otherNames)
        place = other == nil ? try places.take([Self.ownName]) : other
        activation = places.find(["activationstate"]).first
    }

    /// Returns the state that a row's cell in the column `place` stands for, or `nil` if it is not recognized.
    func state(at place: Int, in record: CSVRecord, _ places: ColumnPlaces) -> InventoryState? {
        let word = places.wordIfPresent(place, record)
        if let mapped = mapping.state(for: word) { return InventoryState(mapped) }
        if places.isKazoo, ["port_in", "discovery", "deleted"].contains(word) { return .notHeld }
        let state = InventoryState(word)
        guard case .notHeld? = state, ColumnPlaces.plainName(word) == "unassigned" else { return state }
        // In Microsoft Teams, an unassigned number has no user, but it is still the company's.
        if let activation {
            let isActivated = ColumnPlaces.plainName(places.wordIfPresent(activation, record)) == "activated"
            return isActivated ? .held(.assigned, isPorted: false) : nil
        }
        return ColumnPlaces.plainName(places.name(place)).hasSuffix("assignmentstatus") ? nil : state
    }

    /// Whether the user chose not to import the rows that have this status.
    func skips(_ text: String) -> Bool { mapping.state(for: text) == NumberState.available.rawValue }

    /// A state other than assigned that the user mapped a value to, if any.
    var mappedOtherState: String? {
        mapping.states.values.filter { ![.assigned, .available].contains(NumberState(rawValue: $0)) }.min()
    }

    /// Whether an empty cell means that the number is assigned, as it does in this registry's own format.
    func allowsEmpty(_ places: ColumnPlaces) -> Bool {
        place.map { places.name($0) == Self.ownName } ?? true
    }

    /// Rejects a table that has an ignored column which may be the real status.
    ///
    /// If `byName` is false, a column's name alone is not enough, and its values must include a state other than
    /// assigned.
    func checkOtherColumns(_ places: ColumnPlaces, _ records: [CSVRecord], byName: Bool) throws(FieldError) {
        for other in places.unmapped {
            let name = ColumnPlaces.plainName(places.name(other))
            guard place == nil || name == Self.ownName else { continue }
            let rows = Array(records.lazy.filter { other < $0.fields.count && !$0.fields[other].isEmpty }.prefix(2_000))
            let sample = rows.map { $0.fields[other] }
            let states = rows.compactMap { state(at: other, in: $0, places) }
            let hasStates = 2 * states.count >= sample.count && states.contains { byName || !$0.isAssigned }
            let isRegion = name.hasSuffix(Self.ownName) && sample.allSatisfy { $0.utf8.count == 2 }
            let hasName = place == nil && !sample.isEmpty && !isRegion && Self.suggestsStatus(name)
            guard hasStates || (byName && hasName) else { continue }
            throw Self.doubt(about: places.name(other))
        }
    }

    static func doubt(about column: String) -> FieldError {
        let rule = "may be the status of the numbers: map the column to state, or to ignore"
        return FieldError(field: column, value: "", rule: rule)
    }

    private static func suggestsStatus(_ name: String) -> Bool {
        let words = [
            "status", "state", "stat", "usage", "use", "used", "disposition", "lifecycle", "active", "assigned",
            "assignment", "available", "availability", "inservice", "spare", "enabled",
        ]
        // The state of an address, and the status of a feature, say nothing about the number itself.
        let others = ["emergency", "e911", "sms", "messaging", "call", "cnam", "port", "address", "rc", "ratecenter"]
        return (words.contains(where: name.hasSuffix) || name.hasPrefix("status")) && !name.hasAny(of: others)
    }
}
