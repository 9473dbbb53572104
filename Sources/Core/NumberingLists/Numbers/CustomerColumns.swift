import Formats
import Numbering

/// The columns in which a billing export describes each number's customer.
package struct CustomerColumns: Hashable, Sendable {
    package enum Column: String, CaseIterable, Sendable {
        case name = "customer_name"
        case reference = "customer_reference"
        case mail = "customer_email"

        /// The normalized headings. The first that a table has is used.
        fileprivate var headings: [String] {
            switch self {
            case .name: ["customername", "accountname", "clientname", "custname", "client"]
            case .reference:
                [
                    "customerreference", "customerref", "accountreference", "accountref", "accountnumber", "accountno",
                    "acctnumber", "acctno", "customernumber",
                    "customerno", "billingaccount", "billingaccountnumber", "ban", "accountid", "customerid", "account",
                    "acct",
                ]
            case .mail: ["customeremail", "contactemail", "billingemail"]
            }
        }
    }

    static let companyHeadings: [String] = ["companyname", "businessname"]

    private var columns: [Column: Int] = [:]

    package static func isName(_ heading: String) -> Bool { Column.name.headings.contains(heading.listKey) }

    static func isAccount(_ heading: String) -> Bool { Column.reference.headings.contains(heading.listKey) }

    static func isHeading(_ heading: String) -> Bool {
        Column.allCases.contains { $0.headings.contains(heading.listKey) }
    }

    init(_ places: ColumnPlaces, _ mapping: ColumnMapping) throws(FieldError) {
        guard mapping.addsCustomers else { return }
        var places = places
        let hasCustomer = !places.find(NumberList.names(.customer)).isEmpty
        let hasCarrier = !places.find(NumberList.names(.ocn)).isEmpty
        // In our own export, a custom field such as `account_name` says nothing about the customer.
        let isExport = [NumberField.number, .version, .updatedAt].map(\.name).allSatisfy(places.header.columns.contains)
        let custom = isExport ? mapping.customFields.active.map(\.name.listKey) : []
        for column in Column.allCases {
            let isExpected = hasCustomer || !columns.isEmpty
            let headings: [String] =
                switch column {
                // Next to an OCN, the company is the carrier.
                case .name: column.headings + (hasCustomer || hasCarrier ? [] : Self.companyHeadings)
                // Where nothing names a customer, these can as well be a trunk's.
                case .reference:
                    column.headings.filter { isExpected || !["account", "acct", "accountid"].contains($0) }
                case .mail: isExpected ? column.headings : []
                }
            for heading in headings where columns[column] == nil {
                guard heading == column.rawValue.listKey || !custom.contains(heading) else { continue }
                columns[column] = try places.take([heading])
            }
        }
    }

    var targets: [Int: String] { Dictionary(uniqueKeysWithValues: columns.map { ($1, $0.rawValue) }) }

    func texts(in record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> [Column: String] {
        var texts: [Column: String] = [:]
        for (column, place) in columns {
            // These refuse a cell that a spreadsheet has damaged, and a ditto mark.
            _ = try places.text(of: .reference, place, record)
            _ = try places.text(of: .customer, place, record)
            texts[column] = places.text(place, record)
        }
        return texts
    }
}

extension NumberList.Entry {
    /// The text for the number's `customer` field, and the customer to add if there is none like it. Returns `nil` if the row says
    /// nothing about customers.
    package var describedCustomer: (text: String, customer: ListedCustomer?)? {
        let own = values.first { $0.field == .customer }?.text
        let isID = own.flatMap { CustomerID($0) } != nil
        // A sealed custom field, such as `account_name`, can be one of these columns too. Without an ID, the row is rejected.
        for case let cell? in [own, customer[.name], customer[.reference]] where SealedPlaceholder.occurs(in: cell) {
            return isID ? nil : (cell, nil)
        }
        // Next to one of the other two, a column that is headed `Customer` has what that one lacks.
        let account =
            isID ? own : customer[.reference] ?? (customer[.name] == nil || customer[.name] == own ? nil : own)
        let reference = filled(account)
        guard let name = filled(customer[.name]) ?? filled(own) ?? reference else {
            return own == nil ? nil : ("", nil)
        }
        // Without its account number, a customer can't be told from one that another row adds.
        guard account == nil || reference != nil else { return (name, nil) }
        return (reference ?? name, ListedCustomer(name: name, reference: reference, mail: mail))
    }

    /// The cell for the customer's email address, if it has something else.
    package var unreadMail: String? { mail == nil ? filled(customer[.mail]) : nil }

    private static func isMailDelimiter(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case ",", ";", ":", " ", "<", ">", "(", ")", "[", "]", "\"": true
        default: false
        }
    }

    /// The first address in a cell such as `Front Desk <desk@example.com>; bills@example.com`.
    private var mail: String? {
        guard let cell = filled(customer[.mail]) else { return nil }
        let words: [String] =
            cell.utf8.contains(where: Self.isMailDelimiter)
            ? cell.utf8.split(whereSeparator: Self.isMailDelimiter).map { String(Substring($0)) } : [cell]
        return words.first { MailAddress($0) != nil }
    }

    private func filled(_ cell: String?) -> String? { CustomerColumns.filled(cell) }
}

extension CustomerColumns {
    /// Returns a cell with plain spaces, or `nil` if it is blank or says that there is no value.
    static func filled(_ cell: String?) -> String? {
        guard let text = cell.map(plainlySpaced).flatMap(InventoryList.said) else { return nil }
        return text.utf8.count <= 4 && ["n/a", "-", "none"].contains(text.lowercased()) ? nil : text
    }

    private static func plainlySpaced(_ cell: String) -> String {
        var last: UInt8 = 0x20
        let isPlain: Bool = cell.utf8.allSatisfy { byte in
            defer { last = byte }
            return byte > 0x20 && byte < 0x7F || byte == 0x20 && last != 0x20
        }
        if isPlain, last != 0x20 { return cell }
        return cell.unicodeScalars.split(whereSeparator: \.properties.isWhitespace).map { String($0) }.joined(
            separator: " "
        )
    }
}
