import Numbering

/// What each part of a file must know about the others. `RowComparison` finds it.
package struct RowConflicts: Sendable {
    /// Why a row is not imported. The values are the other row's line.
    package enum Conflict: Sendable {
        /// The row is about a past line of a number that has a later one.
        case superseded
        case repeats(Int)
        case contradicts(Int)
    }

    private var rows: [TelephoneNumber: [Int: Conflict]] = [:]
    /// The customers whose rows disagree about their name or email address, by `ListedCustomer.accountKey`.
    var accounts: [String: String] = [:]

    package init() {}

    package var hasRows: Bool { !rows.isEmpty }

    package internal(set) subscript(number: TelephoneNumber, line: Int) -> Conflict? {
        get { rows[number]?[line] }
        set { rows[number, default: [:]][line] = newValue }
    }

    /// Whether other rows describe a customer differently.
    package func disputes(_ customer: ListedCustomer) -> Bool {
        !accounts.isEmpty && accounts[customer.accountKey] != nil
    }
}
