import Paxos
import Registry
import Replication
import Storage

/// The registry's interface to the node.
extension ReplicaDriver: Registers {
    package var isTimeCertain: Bool { clock.isCertain }

    package func propose(_ key: RegisterKey, _ change: Change, timeout: Duration) async -> Outcome {
        await submit([(key, change)], timeout: timeout)[0]
    }

    package func propose(_ changes: [(key: RegisterKey, change: Change)], timeout: Duration) async -> [Outcome] {
        await submit(changes, timeout: timeout)
    }

    package func read(_ key: RegisterKey, timeout: Duration) async -> Outcome {
        await submitReads([key], timeout: timeout)[0]
    }

    package func read(_ keys: [RegisterKey], timeout: Duration) async -> [Outcome] {
        await submitReads(keys, timeout: timeout)
    }

    package func fence(through round: UInt64, timeout: Duration) async -> Bool {
        await submitFence(through: round, timeout: timeout) == .unchanged(nil)
    }

    package func local(_ key: RegisterKey) -> Accepted? {
        chosenLocally(key)
    }

    package func reading<Result: Sendable>(_ search: @escaping @Sendable (any LocalView) -> Result) async -> Result {
        await onReaderQueue { search(StoreView(store: $0)) }
    }

    package var indexRebuildPercent: Int? { store.indexRebuildPercent }

    package func replaceNotes(_ old: [[UInt8]], with new: [[UInt8]]) async {
        await onReaderQueue { $0.replaceNotes(old, with: new) }
    }

    package func forgetIndex(_ rows: [[UInt8]]) async {
        await onReaderQueue { $0.forgetIndex(rows) }
    }

    package func changes(after position: UInt64, limit: Int) async -> FeedPage {
        let page = await feedPage(after: position, limit: limit)
        let entries = page.entries.compactMap { entry in
            entry.version.map { version in
                let accepted = Accepted(ballot: entry.ballot, version: version)
                let register = ScannedRegister(key: entry.key, accepted: accepted)
                return FeedPage.Entry(position: entry.sequence, register: register)
            }
        }
        return FeedPage(
            entries: entries,
            next: page.next,
            // The feed position in the replica's status may be ahead of what this node has written to disk.
            head: max(page.head, status.feedPosition),
            hasMore: page.isFull,
            contained: contained(through: page.next)
        )
    }
}
