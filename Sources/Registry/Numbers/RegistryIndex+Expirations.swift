import Numbering

/// Index rows for reservations and aging periods.
extension RegistryIndex {
    /// The row prefix for all expirations.
    static let expirations = IndexPrefix.expiration.bytes

    /// Returns the row for a reserved or aging number, or `nil` for any other number.
    static func expirationRow(of record: NumberRecord) -> [UInt8]? {
        // A pending port keeps the number from expiring.
        if record.isIdle, record.portState.isOpen { return nil }
        return record.stateUntil.map { expirations + text(of: $0.millisecondsSinceEpoch) + record.number.digits.utf8 }
    }

    /// Returns the upper bound for rows of numbers that are available by the given time.
    static func expirations(through time: Timestamp) -> [UInt8] {
        expirations + text(of: time.millisecondsSinceEpoch) + [UInt8(ascii: "~")]
    }

    /// Parses the number from an expiration's row.
    static func expiringNumber(of row: [UInt8]) -> TelephoneNumber? {
        TelephoneNumber(utf8: row.dropFirst(expirations.count + timeLength))
    }
}
