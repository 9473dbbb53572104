import Numbering

/// Index rows for port reversals.
extension RegistryIndex {
    static let approvedReversals = IndexPrefix.approvedReversal.bytes
    static let reversalNotices = IndexPrefix.reversalNotice.bytes

    static func reversalRows(of reversal: PortReversalRecord, version: UInt64) -> [[UInt8]] {
        let id = Array(reversal.id.base32.utf8)
        var prefixes = [reversals(of: nil), reversals(of: reversal.port.gaining), reversals(of: reversal.port.losing)]
        if let subject = reversal.subject { prefixes.append(reversals(about: subject)) }
        var rows = prefixes.map { $0 + newestFirst(reversal.requestedAt) + id }
        for ocn in [reversal.port.gaining, reversal.port.losing] where reversal.state == .requested {
            rows.append(openReversals(of: ocn) + text(of: reversal.respondBy.millisecondsSinceEpoch) + id)
        }
        if reversal.state == .approved { rows.append(approvedReversals + id) }
        // An erasure or sealing writes a version in the same state, which must not be reported again.
        if reversal.notice != nil, reversal.provenance.operation == .reversePort, !reversal.provenance.isResealed {
            rows.append(reversalNotices(since: reversal.provenance.time) + text(of: version) + id)
        }
        return rows
    }

    /// Returns the row prefix for one carrier's reversals, or for all reversals.
    static func reversals(of ocn: OCN?) -> [UInt8] {
        ocn.map { IndexPrefix.reversalByCarrier.row("\($0)") } ?? IndexPrefix.reversal.bytes
    }

    static func reversals(about subject: PortAddress) -> [UInt8] {
        IndexPrefix.reversalBySubject.row("\(subject) ")
    }

    static func openReversals(of ocn: OCN) -> [UInt8] { IndexPrefix.openReversal.row("\(ocn)") }

    /// Returns the lower bound for reversal notice rows at or after the given time.
    static func reversalNotices(since time: Timestamp) -> [UInt8] {
        reversalNotices + text(of: time.millisecondsSinceEpoch)
    }

    /// Parses the reversal's ID and the version from a notice's row.
    static func reversalNoticeCause(_ row: [UInt8]) -> (id: Identifier, version: UInt64)? {
        let digits = row.dropFirst(reversalNotices.count + timeLength).prefix(timeLength)
        guard let id = trailingID(of: row), let version = UInt64(String(decoding: digits, as: UTF8.self)) else {
            return nil
        }
        return (id, version)
    }
}
