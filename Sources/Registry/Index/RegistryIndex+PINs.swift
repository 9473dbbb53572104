import Numbering

/// The rows by which a PIN for many numbers finds them.
///
///     "ep" hash digits     a number with that PIN, by the last part of its hash
extension RegistryIndex {
    /// `nil` for a number without PIN, or with one of its own.
    static func pinRow(of record: NumberRecord) -> [UInt8]? {
        guard let pin = record.pin, let start = numbers(byPIN: pin.hash) else { return nil }
        return start + record.number.digits.utf8
    }

    /// Returns the row prefix for the numbers that share a PIN, or `nil` for a single number's PIN.
    static func numbers(byPIN hash: [UInt8]) -> [UInt8]? {
        PasswordHash.lookUpKey(of: hash).map { Array("ep".utf8) + $0 }
    }

    /// The number of such a row. `start`: as of `numbers(byPIN:)`.
    static func number(ofPINRow row: [UInt8], _ start: [UInt8]) -> TelephoneNumber? {
        row.starts(with: start) ? TelephoneNumber(utf8: row[start.count...]) : nil
    }
}
