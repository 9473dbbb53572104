import Numbering

/// The rows of requests for blocks. Times are as in `RegistryIndex+Ports.swift`, the last first but for open ones.
///
///     "eo" time id         one that is open, the one that waits longest first
///     "ew" OCN time id     one of a carrier, open or not
///     "ea" time id         any
extension RegistryIndex {
    static func blockRequestRows(_ record: BlockRequestRecord) -> [[UInt8]] {
        let time = record.createdAt.millisecondsSinceEpoch
        let past = text(of: 999_999_999_999_999 - time) + record.id.text.utf8
        var rows = [blockRequests(of: record.ocn) + past, blockRequests(of: nil) + past]
        if record.state == .open { rows.append(openBlockRequests + text(of: time) + record.id.text.utf8) }
        return rows
    }

    static let openBlockRequests = Array("eo".utf8)

    /// Returns the row prefix for one carrier's block requests, or for all.
    static func blockRequests(of ocn: OCN?) -> [UInt8] { Array((ocn.map { "ew\($0)" } ?? "ea").utf8) }

    /// The request of a row of any of these kinds.
    static func blockRequest(_ row: [UInt8]) -> BlockRequestID? {
        row.count > 2 + timeLength ? BlockRequestID(String(decoding: row.suffix(10), as: UTF8.self)) : nil
    }
}
