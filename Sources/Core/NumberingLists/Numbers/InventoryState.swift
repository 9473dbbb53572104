import Numbering

/// A number's state, parsed from an inventory's status column.
enum InventoryState {
    /// The carrier holds the number. `isPorted` is true if the status itself says that the number was ported in.
    case held(NumberState, isPorted: Bool)
    /// The number is free, or belongs to another carrier and should appear in that carrier's inventory. That includes a
    /// number whose port-in has not completed.
    case notHeld

    static let rule =
        "must be a number state, such as assigned, suspended, reserved, aging, intermediate, "
        + "administrative, available, ported in or ported out, or be mapped to one"

    /// The registry's name for the state.
    var name: String {
        if case .held(let state, _) = self { state.rawValue } else { NumberState.available.rawValue }
    }

    var isAssigned: Bool { name == NumberState.assigned.rawValue }

    var isEnded: Bool { name == NumberState.aging.rawValue }

    /// Parses a status, or returns `nil` if it is not recognized.
    init?(_ text: String) {
        let word = ColumnPlaces.plainName(text)
        if let state = NumberState(rawValue: word) {
            self = state == .available ? .notHeld : .held(state, isPorted: false)
        } else if let state = Self.words.first(where: { $0.words.contains(word) })?.state {
            self = .held(state, isPorted: word == Self.portedIn)
        } else if Self.freeWords.contains(word) {
            self = .notHeld
        } else {
            return nil
        }
    }

    private static let portedIn = "portedin"
    private static let words: [(state: NumberState, words: Set<String>)] = [
        (
            .assigned,
            [
                "active", "inservice", "inuse", "working", "live", "allocated", "connected", portedIn, "portoutpending",
                "userassigned", "conferenceassigned", "voiceapplicationassigned", "thirdpartyappassigned",
                "policyassigned",
            ]
        ),
        (.suspended, ["outofservice", "temporarilysuspended", "barred", "seasonal", "suspend"]),
        (.reserved, ["held", "onhold", "booked"]),
        (
            .aging,
            [
                "ageing", "disconnected", "released", "cancelled", "canceled", "ceased", "cooling", "resting",
                "disconnect", "transitional", "terminated",
            ]
        ),
        (.intermediate, ["resold", "wholesale", "delegated"]),
        (.administrative, ["admin", "official", "internal", "test"]),
    ]
    private static let freeWords: Set<String> = [
        "free", "spare", "vacant", "unassigned", "unused", "idle", "notassigned", "portedout", "portout", "portpending",
        "portinpendingfoc", "portfailed", "purchasepending", "purchasefailed",
    ]
}
