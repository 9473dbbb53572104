import Numbering

/// Index rows that form the queue of notices to send. Each row is derived from the change that causes the notice.
///
/// A row is kept after its version is superseded, so that a later change never cancels a pending message. Senders scan
/// the rows of the last three days, and `Registry.forgetNotices` deletes rows that are more than four days old.
extension RegistryIndex {
    private static let dot = UInt8(ascii: ".")

    /// Returns the row for a version that causes notices, or `nil` for any other version.
    static func noticeRow(of record: NumberRecord, version: UInt64) -> [UInt8]? {
        guard record.causesNotices else { return nil }
        return notices(since: record.provenance.time) + Array("\(record.number.digits).\(version)".utf8)
    }

    /// The row prefix for all notices.
    static let notices = IndexPrefix.numberNotice.bytes

    /// Returns the lower bound for notice rows at or after the given time.
    static func notices(since time: Timestamp) -> [UInt8] { notices + text(of: time.millisecondsSinceEpoch) }

    /// Whether a row belongs to a notice.
    static func isNotice(_ row: [UInt8]) -> Bool {
        row.starts(with: notices) || row.starts(with: orderNotices) || row.starts(with: reversalNotices)
    }

    // MARK: - Port orders

    /// The row prefix for all port order notices.
    static let orderNotices = IndexPrefix.orderNotice.bytes

    /// Returns the lower bound for port order notice rows at or after the given time.
    static func orderNotices(since time: Timestamp) -> [UInt8] { orderNotices + text(of: time.millisecondsSinceEpoch) }

    /// Returns the row for a port order version. The notices are derived by comparing that version of the order with
    /// the previous version.
    static func noticeRow(of order: PortRecord, version: UInt64) -> [UInt8] {
        orderNotices(since: order.provenance.time) + Array("\(order.id.base32).\(version)".utf8)
    }

    /// Parses the port order ID and the version from a notice's row.
    static func orderNoticeCause(_ row: [UInt8]) -> (order: Identifier, version: UInt64)? {
        let head = orderNotices.count + timeLength
        guard row.starts(with: orderNotices), let end = row.lastIndex(of: dot), end > head,
            let id = Identifier(base32: String(decoding: row[head..<end], as: UTF8.self)),
            let version = UInt64(String(decoding: row[(end + 1)...], as: UTF8.self)), version > 0
        else { return nil }
        return (id, version)
    }

    // MARK: - Numbers

    /// Parses the number and the version from a notice's row.
    static func noticeCause(_ row: [UInt8]) -> (number: TelephoneNumber, version: UInt64)? {
        let head = 1 + timeLength
        guard row.count > head, row.starts(with: notices), let end = row.lastIndex(of: dot), end > head,
            let number = TelephoneNumber(utf8: row[head..<end]),
            let version = UInt64(String(decoding: row[(end + 1)...], as: UTF8.self)), version > 0
        else { return nil }
        return (number, version)
    }
}
