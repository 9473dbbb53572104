import Numbering

/// Whether a CO code or block is assigned, according to a list's status column.
///
/// Sources: NANPA, central office code and thousands-block assignment records; Canadian Numbering Administrator, CO
/// code status; iconectiv, LERG 6.
enum BlockStatus {
    case held
    case notHeld
    /// A LERG row that announces a future change.
    case announced

    /// Parses a status, or returns `nil` if it is not recognized. An empty status means that the row's OCN holds the
    /// block.
    init?(_ text: String) {
        switch text {
        case "", "AS": self = .held
        case "UA", "AV": self = .notHeld
        default:
            let word = text.listKey
            if Self.heldWords.contains(word) {
                self = .held
            } else if Self.freeWords.contains(word) {
                self = .notHeld
            } else if ["e", "m", "d"].contains(word) {
                self = .announced
            } else {
                return nil
            }
        }
    }

    private static let heldWords: Set<String> = [
        // Statuses that mean assigned, in service, or retained by the code holder.
        "as", "is", "rt", "assigned", "inservice", "retained", "active", "inuse", "held", "working",
        // This program's own statuses. A block that is being transferred already lists its new holder.
        "settled", "changing",
    ]
    private static let freeWords: Set<String> = [
        // Statuses that mean available, pending, for future use, unassigned, vacant, protected, reserved or
        // unavailable.
        "av", "ap", "af", "ua", "vc", "pr", "rv", "un", "available", "unassigned", "notassigned", "vacant", "free",
        "protected", "reserved", "unavailable", "notavailable", "temporarilyunavailable", "pending",
        // Canadian statuses for codes that were returned or are set aside for a special purpose.
        "strandedcode", "beingrecovered", "recoveredaging", "aging", "moratoriumonassignment", "planttest",
        "forspecialuse",
        "specialuse", "newnpa", "notinservice",
    ]
}
