import Numbering

/// The rows of customers.
///
///     "en" OCN name "\n" reference "\n" code     a carrier's customer by name; name and reference in capital letters
///     "er" OCN reference "\n" code               the same by the carrier's own reference, as it was entered
extension RegistryIndex {
    static let customer = UInt8(ascii: "f")
    /// Letter, OCN and code of rows of numbers by customer.
    static let customerHead = 13

    /// Returns the row prefix for a customer's numbers that start with `digits`.
    static func numbers(of customer: CustomerID, digits: String) -> [UInt8] {
        Array("f\(customer.ocn)\(customer.code)\(digits)".utf8)
    }

    /// The rows of one customer's record.
    static func customerRows(_ record: CustomerRecord) -> [[UInt8]] {
        guard !record.isRemoved else { return [] }
        let reference = record.reference.map { customers(of: record.id.ocn, by: $0) + record.id.code.utf8 }
        return [customerByName(record)] + (reference.map { [$0] } ?? [])
    }

    /// The row by which a customer stands in its place in the list.
    static func customerByName(_ record: CustomerRecord) -> [UInt8] {
        let text = "\(record.name)\n\(record.reference ?? "")".uppercased()
        return customers(of: record.id.ocn) + Array("\(text)\n\(record.id.code)".utf8)
    }

    /// Returns the row prefix for a carrier's customers by name.
    static func customers(of ocn: OCN) -> [UInt8] { Array("en\(ocn)".utf8) }

    /// Returns the row prefix for a carrier's customers with a reference.
    static func customers(of ocn: OCN, by reference: String) -> [UInt8] { Array("er\(ocn)\(reference)\n".utf8) }

    /// The customer of a row of either kind.
    static func customer(_ row: [UInt8]) -> CustomerID? {
        guard row.first == UInt8(ascii: "e"), row.count > 15 else { return nil }
        return CustomerID(String(decoding: row[2..<6] + [UInt8(ascii: "-")] + row.suffix(8), as: UTF8.self))
    }
}
