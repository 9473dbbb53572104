import Dispatch
import Paxos
import Replication
import Storage

/// Store reads that may touch the disk, and therefore run outside the cooperative thread pool.
extension ReplicaDriver {
    /// The size limit of a page of changes for a client. A record is a few hundred bytes.
    private static let changesPageBytes = 8 << 20

    /// A point lookup, fast enough to run on any thread.
    func chosenLocally(_ key: RegisterKey) -> Accepted? {
        store.chosenVersion(key)?.accepted
    }

    /// A page for an external consumer of the change feed, and the feed's last position.
    func feedPage(after position: UInt64, limit: Int) async -> (
        entries: [FeedEntry], next: UInt64, head: UInt64, isFull: Bool
    ) {
        await onReaderQueue { store in
            let range = FeedRange(after: position, through: .max, withVersions: true)
            let page = store.feed(range, limit: limit, limitBytes: ReplicaDriver.changesPageBytes)
            return (page.entries, page.next, store.lastFeedPosition, page.isFull)
        }
    }

    func ownHistory(
        _ key: RegisterKey,
        _ numbers: ClosedRange<UInt64>,
        limit: Int = .max
    ) async -> [Version] {
        await onReaderQueue {
            $0.history(key, from: numbers.lowerBound, through: numbers.upperBound, limit: limit)
        }
    }

    func onReaderQueue<Result: Sendable>(_ read: @escaping @Sendable (Store) -> Result) async -> Result {
        await withCheckedContinuation { continuation in
            readerQueue.async { [store] in continuation.resume(returning: read(store)) }
        }
    }
}

extension Store {
    /// A page of registers with a key prefix, starting after `after`.
    func scanChosen(prefix: String, after: RegisterKey?, limit: Int) -> [(key: RegisterKey, accepted: Accepted)] {
        var range = KeyRange(prefix: prefix)
        if let after { range = range.after(after) }
        return scanChosen(range, limit: limit).compactMap { found in found.accepted.map { (found.key, $0) } }
    }
}

extension ChosenVersion {
    /// The version as an `Accepted` value. A version from the history gets the zero ballot, because the history stores
    /// no ballots.
    var accepted: Accepted? {
        version.map { Accepted(ballot: ballot ?? .zero, version: $0) }
    }
}
