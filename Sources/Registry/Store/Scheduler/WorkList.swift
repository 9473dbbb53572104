import Algorithms
import Numbering
import Paxos
import Replication

/// Where a task's work is listed.
package enum WorkList: Sendable {
    /// The records that the index rows under a prefix name. If the rows are sorted by time, `through` returns the upper
    /// bound of the rows that are due at a given time.
    case index(
        [UInt8],
        through: (@Sendable (Timestamp) -> [UInt8])? = nil,
        key: @Sendable ([UInt8]) -> RegisterKey?
    )
    /// A few records that the task finds by itself.
    case keys(@Sendable () async -> [RegisterKey])
    /// Every record under these key prefixes. A sweep is slow, so it is never made only to count the backlog.
    case sweep(@Sendable () -> [String])

    static let pageSize = 500

    var isSweep: Bool {
        switch self {
        case .index, .keys: false
        case .sweep: true
        }
    }

    /// Passes the list to `take` page by page, for as long as it returns `true`.
    ///
    /// - Returns: Whether the end of the list was reached.
    func forEachPage(in records: Records, _ take: ([WorkItem]) async -> Bool) async -> Bool {
        let registers = records.registers
        switch self {
        case .index(let prefix, let through, let key):
            for await rows in registers.scan(index: prefix, before: through?(records.now)).inSteps(of: Self.pageSize)
                .whole
            {
                let listed = rows.compactMap { row in key(row).map { (key: $0, row: row) } }
                guard await take(Self.items(listed, in: registers)) else { return false }
            }
        case .keys(let keys):
            for part in await keys().chunks(ofCount: Self.pageSize) {
                guard await take(Self.items(part.map { (key: $0, row: []) }, in: registers)) else { return false }
            }
        case .sweep(let prefixes):
            for prefix in prefixes() {
                for await page in registers.scan(records: prefix).inSteps(of: Self.pageSize).whole {
                    let items = page.map { WorkItem(key: $0.key, version: $0.accepted.version) }
                    guard await take(items) else { return false }
                }
            }
        }
        return true
    }

    private static func items(
        _ listed: [(key: RegisterKey, row: [UInt8])],
        in registers: any Registers
    ) async -> [WorkItem] {
        let keys = listed.map(\.key)
        // Many lookups could block this thread, but a few should not have to wait behind a large search.
        let stored = keys.count > 64 ? await registers.reading { $0.registers(keys) } : keys.map(registers.local)
        return zip(listed, stored).map { WorkItem(key: $0.key, version: $1?.version, row: $0.row) }
    }
}
