import Numbering
import Paxos
import Replication
import Wire

/// A range of a record's versions, with the data needed to verify it.
struct HistoryPart<Record: StoredRecord> {
    /// A stored version and its opened record, which is `nil` if this node cannot decode it.
    typealias Entry = (version: Version, record: Record?)

    /// The entries in ascending order, omitting versions that no node has.
    let entries: [Entry]
    /// The version that precedes this range. The value is `nil` at the start of the history, or if no node has that
    /// version.
    let base: Entry?
    /// The requested version numbers that exist.
    let numbers: ClosedRange<UInt64>
    /// The latest version's number.
    let last: UInt64
    /// The last version that an erasure or sealing may have changed, or 0 if there is none.
    let erasedThrough: UInt64

    /// The version after which the next part begins.
    var next: UInt64? { numbers.upperBound < last ? numbers.upperBound : nil }

    /// The first flaw in the hash chain, if any.
    var flaw: HistoryFlaw? {
        var previous = base?.version
        var expected = numbers.lowerBound
        if expected > 1, previous == nil { return .missing(version: expected - 1) }
        for (version, record) in entries {
            guard version.number == expected else { return .missing(version: expected) }
            guard version.matchesHash(erasedThrough: erasedThrough) else { return .wrongHash(version: version.number) }
            guard version.base == (previous?.hash ?? .none) else { return .brokenChain(version: version.number) }
            guard record != nil else { return .unreadable(version: version.number) }
            previous = version
            expected += 1
        }
        return expected > numbers.upperBound ? nil : .missing(version: expected)
    }
}

/// Reads versions as they are stored, which their hashes prove, together with the content that this node can open.
protocol SealedHistory: Sendable {
    func versions(of key: RegisterKey, _ numbers: ClosedRange<UInt64>) async -> [(stored: Version, opened: [UInt8])]
}

extension Records {
    /// Returns a range of a record's versions, or `nil` if there are no versions after `window.after`.
    func part<Record: StoredRecord>(
        of key: RegisterKey,
        _ window: HistoryWindow,
        as type: Record.Type = Record.self
    ) async -> HistoryPart<Record>? {
        guard let last = registers.local(key)?.version.number, window.after < last else { return nil }
        let limit = UInt64(max(1, min(window.limit, limits.pageSize)))
        let numbers = window.after + 1...min(last, window.after + limit)
        // The preceding version is needed to verify the first version in the range and to work out what that version
        // changed.
        let found = await sealedHistory.versions(of: key, max(1, window.after)...numbers.upperBound)
        let entries = found.map { (version: $0.stored, record: Record(content: $0.opened)) }
        return HistoryPart(
            entries: entries.filter { $0.version.number > window.after },
            base: entries.first { $0.version.number == window.after },
            numbers: numbers,
            last: last,
            erasedThrough: Redaction(key, current: registers.local(key)?.version).through
        )
    }
}
