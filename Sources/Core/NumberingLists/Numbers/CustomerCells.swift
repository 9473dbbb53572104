import Numbering

/// What one row says about its number's customer. A cell is `nil` if the table lacks its column.
package struct CustomerCells: Hashable, Sendable {
    /// The text for the number's `customer` field, and the customer to add if there is none like it.
    package typealias Description = (text: String, customer: ListedCustomer?)

    /// The cell for the number's `customer` field.
    package var own: String?
    package var name: String?
    package var reference: String?
    package var mail: String?

    package static let none: CustomerCells = CustomerCells()

    /// Returns `nil` if the row says nothing about customers.
    package var described: Description? {
        let isID = own.flatMap { CustomerID($0) } != nil
        // A sealed custom field, such as `account_name`, can be one of these columns too. Without an ID, the row is rejected.
        for case let cell? in [own, name, reference] where SealedPlaceholder.occurs(in: cell) {
            return isID ? nil : (cell, nil)
        }
        // Next to one of the other two, a column that is headed `Customer` has what that one lacks.
        let account = isID ? own : reference ?? (name == nil || name == own ? nil : own)
        let reference = CustomerColumns.filled(account)
        guard let name = CustomerColumns.filled(name) ?? CustomerColumns.filled(own) ?? reference else {
            return own == nil ? nil : ("", nil)
        }
        // Without its account number, a customer can't be told from one that another row adds.
        guard account == nil || reference != nil else { return (name, nil) }
        return (reference ?? name, ListedCustomer(name: name, reference: reference, mail: address))
    }

    /// The cell for the customer's email address, if it has something else.
    package var unreadMail: String? { address == nil ? CustomerColumns.filled(mail) : nil }

    /// The first address in a cell such as `Front Desk <desk@example.com>; bills@example.com`.
    private var address: String? {
        guard let cell = CustomerColumns.filled(mail) else { return nil }
        guard MailAddress(cell) == nil else { return cell }
        return cell.utf8.split(whereSeparator: ",;: <>()[]\"".utf8.contains).map { String(Substring($0)) }
            .first { MailAddress($0) != nil }
    }
}
