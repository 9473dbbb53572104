import Replication

/// How far some work has come in this node's replication log. It is a row in the index, so it survives a restart.
struct LogMark {
    let records: Records
    /// What precedes the position in the row.
    let prefix: [UInt8]

    static func row(_ prefix: [UInt8], _ position: UInt64) -> [UInt8] { prefix + "\(position)".utf8 }

    /// Returns the stored position, and removes the other rows that start with `scope`, or else with the prefix. A crash
    /// can leave an older mark beside the newest one.
    ///
    /// Callers remember the result, because the scan has to step over all the deleted marks.
    func load(clearing scope: [UInt8]? = nil) async -> UInt64? {
        let rows = await records.stored.scan(index: scope ?? prefix).first(16)
        let position = rows.filter { $0.starts(with: prefix) }
            .compactMap { UInt64(String(decoding: $0.dropFirst(prefix.count), as: UTF8.self)) }.max()
        let others = rows.filter { $0 != position.map { Self.row(prefix, $0) } }
        if !others.isEmpty, records.hasRoom { await records.stored.forgetIndex(others) }
        return position
    }

    /// Moves the mark forward in one write with `rows`, unless the store can't take writes. Returns where it is now.
    func advance(from old: UInt64?, to position: UInt64, adding rows: [[UInt8]] = []) async -> UInt64? {
        guard old.map({ position > $0 }) ?? true, records.hasRoom else { return old }
        await records.stored.addIndex(rows + [Self.row(prefix, position)])
        if let old { await records.stored.forgetIndex([Self.row(prefix, old)]) }
        return position
    }
}

extension Records {
    /// Whether the store takes writes. A failed one would disable it.
    var hasRoom: Bool { status.storeTrouble == nil }
}
