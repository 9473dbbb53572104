import Numbering

/// Index rows for block requests.
extension RegistryIndex {
    static func blockRequestRows(_ record: BlockRequestRecord) -> [[UInt8]] {
        let time = record.createdAt.millisecondsSinceEpoch
        let past = text(of: 999_999_999_999_999 - time) + record.id.text.utf8
        var rows = [blockRequests(of: record.ocn) + past, blockRequests(of: nil) + past]
        if record.state == .open { rows.append(openBlockRequests + text(of: time) + record.id.text.utf8) }
        return rows
    }

    static let openBlockRequests = IndexPrefix.openBlockRequest.bytes

    /// Returns the row prefix for one carrier's block requests, or for all carriers' block requests.
    static func blockRequests(of ocn: OCN?) -> [UInt8] {
        ocn.map { IndexPrefix.blockRequestByCarrier.row("\($0)") } ?? IndexPrefix.blockRequest.bytes
    }

    /// Returns the block request's ID from any kind of block request index row.
    static func blockRequest(_ row: [UInt8]) -> BlockRequestID? {
        row.count > 2 + timeLength ? BlockRequestID(String(decoding: row.suffix(10), as: UTF8.self)) : nil
    }
}
