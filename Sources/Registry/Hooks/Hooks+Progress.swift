import Replication

extension Hooks {
    /// Returns the stored position in this node's replication log through which no event remains to be sent.
    package func finishedPosition() async -> UInt64? {
        let prefix = IndexPrefix.finishedEvents.bytes
        let rows = await records.stored.scanIndex(prefix: prefix, after: nil, limit: 16)
        let position = rows.compactMap { UInt64(String(decoding: $0.dropFirst(prefix.count), as: UTF8.self)) }.max()
        // A crash can leave an older row beside the newest one.
        if let position, rows.count > 1, records.status.storeTrouble == nil {
            await records.stored.forgetIndex(rows.filter { $0 != Self.row(position) })
        }
        return position
    }

    /// Advances the stored position, unless the store can't take writes, and returns the one that is stored now.
    package func finish(through position: UInt64, after old: UInt64?) async -> UInt64? {
        guard old.map({ position > $0 }) ?? true, records.status.storeTrouble == nil else { return old }
        await records.stored.addIndex([Self.row(position)])
        if let old { await records.stored.forgetIndex([Self.row(old)]) }
        return position
    }

    private static func row(_ position: UInt64) -> [UInt8] { IndexPrefix.finishedEvents.row("\(position)") }
}
