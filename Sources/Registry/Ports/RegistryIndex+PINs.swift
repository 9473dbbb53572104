import Numbering

/// Index rows for finding the numbers that a shared PIN covers.
extension RegistryIndex {
    /// Returns the row for a number with a shared PIN, or `nil` if the number has no PIN or an individual one.
    static func pinRow(of record: NumberRecord) -> [UInt8]? {
        guard let pin = record.pin, let start = numbers(byPIN: pin.hash) else { return nil }
        return start + record.number.digits.utf8
    }

    /// Returns the row prefix for the numbers that share a PIN, or `nil` if the PIN covers only one number.
    static func numbers(byPIN hash: [UInt8]) -> [UInt8]? {
        PasswordHash.lookUpKey(of: hash).map { IndexPrefix.numberByPIN.bytes + $0 }
    }

    /// Parses the number from a PIN row. `start` is the prefix that `numbers(byPIN:)` returned.
    static func number(ofPINRow row: [UInt8], _ start: [UInt8]) -> TelephoneNumber? {
        row.starts(with: start) ? TelephoneNumber(utf8: row[start.count...]) : nil
    }
}
