import Numbering

/// What a table is read for, which decides what its unused columns could change.
package enum TableUse: Hashable, Sendable {
    case numberImport
    case migration
    case blocks
    /// A list of which only the column of the numbers can be in doubt.
    case lookUp
    /// A list of numbers to change.
    case order
    /// A list of numbers to port, with the due date as the user entered it.
    case port(due: String?)
    /// The same, where each row can have its own account and date.
    case portIn(due: String?)

    var isList: Bool { self != .numberImport && self != .migration && self != .blocks }
}
