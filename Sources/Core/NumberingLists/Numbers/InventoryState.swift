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

    var isAssigned: Bool { if case .held(.assigned, _) = self { true } else { false } }

    var isEnded: Bool { if case .held(.aging, _) = self { true } else { false } }

    /// Parses a status, or returns `nil` if it is not recognized.
    init?(_ text: String) {
        guard let state = Self.byWord[text.listKey] else { return nil }
        self = state
    }

    private static let byWord: [String: InventoryState] = {
        var states: [String: InventoryState] = [:]
        for (state, words) in words + NumberState.allCases.map({ ($0, [$0.rawValue]) }) {
            for word in words { states[word] = .held(state, isPorted: word == portedIn) }
        }
        for word in freeWords.union([NumberState.available.rawValue]) { states[word] = .notHeld }
        return states
    }()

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
