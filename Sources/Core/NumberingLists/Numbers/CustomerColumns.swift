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

    private var name: Int?
    private var reference: Int?
    private var mail: Int?
    private(set) var targets: [Int: String] = [:]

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
        var columns: [Column: Int] = [:]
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
        (name, reference, mail) = (columns[.name], columns[.reference], columns[.mail])
        targets = Dictionary(uniqueKeysWithValues: columns.map { ($1, $0.rawValue) })
    }

    /// Returns a row's cells. `own` is the one for the number's `customer` field.
    func cells(in record: CSVRecord, _ places: ColumnPlaces, own: String?) throws(FieldError) -> CustomerCells {
        func text(_ place: Int?) throws(FieldError) -> String? {
            guard let place else { return nil }
            // These refuse a cell that a spreadsheet has damaged, and a ditto mark.
            _ = try places.text(of: .reference, place, record)
            _ = try places.text(of: .customer, place, record)
            return places.text(place, record)
        }
        return try CustomerCells(own: own, name: text(name), reference: text(reference), mail: text(mail))
    }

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
