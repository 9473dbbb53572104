import Formats
import Numbering

/// The column that holds the status of each number. A status is never guessed: a column that might be the status stops
/// the import, and a value that is not recognized rejects its row.
struct StatusColumn: Sendable {
    /// The index of the column, or `nil` if the table has none.
    let place: Int?
    /// Whether `On hold` is a reservation, as in an inventory. In a billing file, it more often is a suspension.
    private let knowsHolds: Bool
    private let mapping: ColumnMapping
    /// The `ActivationState` column of an export from Microsoft Teams.
    private let activation: Int?

    /// Other systems' names. They take precedence over `state`, which those systems use for the state of the US.
    static let otherNames: Set<String> = [
        "status", "numberstate", "numberstatus", "tnstatus", "didstatus", "lifecyclestate", "assignmentstatus",
        "pstnassignmentstatus",
    ]
    /// An import reads these only if it has none of the others.
    static let billingNames: Set<String> = ["linestatus", "servicestatus"]

    static let ownName = NumberField.state.name

    init(_ places: inout ColumnPlaces, otherNames: Set<String>, knowsHolds: Bool = true, mapping: ColumnMapping)
        throws(FieldError)
    {
        (self.mapping, self.knowsHolds) = (mapping, knowsHolds)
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
        let state = InventoryState(word) ?? Self.state(answering: word, under: places.name(place))
        if !knowsHolds, case .held(.reserved, _)? = state, ["held", "onhold"].contains(word.listKey) { return nil }
        guard case .notHeld? = state, word.listKey == "unassigned" else { return state }
        // In Microsoft Teams, an unassigned number has no user, but it is still the company's.
        if let activation {
            let isActivated = places.wordIfPresent(activation, record).listKey == "activated"
            return isActivated ? .held(.assigned, isPorted: false) : nil
        }
        return places.name(place).listKey.hasSuffix("assignmentstatus") ? nil : state
    }

    /// Reads a yes or no under a heading such as `Suspended`. A no under `Active` doesn't say which state is meant.
    private static func state(answering word: String, under heading: String) -> InventoryState? {
        guard !word.isEmpty, let answer = CellWords.answer(word),
            case .flag(let inService)? = ColumnHeading(heading).status?.kind
        else { return nil }
        if answer == inService { return .held(.assigned, isPorted: false) }
        return answer ? InventoryState(heading) : nil
    }

    /// Whether a row's status is a state other than assigned.
    func isOutOfService(_ record: CSVRecord, _ places: ColumnPlaces) -> Bool {
        place.flatMap { state(at: $0, in: record, places) }?.isAssigned == false
    }

    /// Whether an empty cell means that the number is assigned, as it does in this registry's own format.
    func allowsEmpty(_ places: ColumnPlaces) -> Bool {
        place.map { places.name($0) == Self.ownName } ?? true
    }
}
