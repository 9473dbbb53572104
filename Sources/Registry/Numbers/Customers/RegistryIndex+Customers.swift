import Numbering

/// Index rows for customers.
extension RegistryIndex {
    /// Returns the row prefix for a customer's numbers that start with `digits`.
    static func numbers(of customer: CustomerID, digits: String) -> [UInt8] {
        IndexPrefix.numberByCustomer.row("\(customer.ocn)\(customer.code)\(digits)")
    }

    /// Returns the index rows for a customer.
    static func customerRows(_ record: CustomerRecord) -> [[UInt8]] {
        if record.isRestorable {
            return [removedCustomers(since: record.updatedAt) + "\(record.id)".utf8] + erasableRows(of: record)
        }
        guard !record.isRemoved, !record.name.isSealed else { return erasableRows(of: record) }
        let reference = record.reference.map { customers(of: record.id.ocn, by: $0) + record.id.code.utf8 }
        return [customerByName(record)] + (reference.map { [$0] } ?? [])
    }

    static func erasableRows(of record: CustomerRecord) -> [[UInt8]] {
        guard record.isRemoved, !record.isErased else { return [] }
        return [record.id.ocn, nil].map {
            erasableCustomers(of: $0) + newestFirst(record.updatedAt) + "\(record.id)".utf8
        }
    }

    /// Returns the row prefix for the removed customers of one carrier or of all, that are not erased yet.
    static func erasableCustomers(of ocn: OCN?) -> [UInt8] {
        IndexPrefix.erasableCustomer.row(ocn?.description ?? "----")
    }

    /// Returns the lower bound for the rows of customers that were removed at or after the given time.
    static func removedCustomers(since time: Timestamp) -> [UInt8] {
        IndexPrefix.removedCustomer.bytes + text(of: time.millisecondsSinceEpoch)
    }

    /// Returns the row that determines a customer's position in the list, which is sorted by name.
    static func customerByName(_ record: CustomerRecord) -> [UInt8] {
        let text = "\(record.name)\n\(record.reference ?? "")".uppercased()
        return customers(of: record.id.ocn) + Array("\(text)\n\(record.id.code)".utf8)
    }

    /// Returns the row prefix for a carrier's customers by name.
    static func customers(of ocn: OCN) -> [UInt8] { IndexPrefix.customerByName.row("\(ocn)") }

    /// Returns the row prefix for a carrier's customers whose reference starts with some text.
    static func customers(of ocn: OCN, byReferenceStarting text: String) -> [UInt8] {
        IndexPrefix.customerByReference.row("\(ocn)\(text)")
    }

    /// Returns the row prefix for a carrier's customers that have the given reference.
    static func customers(of ocn: OCN, by reference: String) -> [UInt8] {
        customers(of: ocn, byReferenceStarting: reference + "\n")
    }

    /// Returns the customer ID from a customer's name row or reference row.
    static func customer(_ row: [UInt8]) -> CustomerID? {
        let prefix = IndexPrefix(of: row)
        guard prefix == .customerByName || prefix == .customerByReference, row.count > 15 else { return nil }
        return CustomerID(String(decoding: row[2..<6] + [UInt8(ascii: "-")] + row.suffix(8), as: UTF8.self))
    }
}
