import Numbering
import Paxos
import Replication
import Synchronization

/// Keeps an erasure from canceling notices. A notice's recipients come from versions of a record, and an erasure can
/// remove them before any node has queued the notice.
///
/// The erasing node keeps the latest versions in memory for a few minutes, only to address notices. The node that made a
/// change sends its notices, so an erasure also gives that node a head start.
final class NoticeSources: Sendable {
    /// How long after a version is written its notices may still be unqueued, in milliseconds.
    private static let period: Int64 = 600_000
    /// How old a change must be before it is erased, in milliseconds. Nodes look for notices four times a second.
    private static let headStart: Int64 = 1_000
    /// The maximum number of versions kept for one record, and the maximum number of records.
    private static let depth: UInt64 = 64
    private static let capacity = 10_000

    private let kept = Mutex<[RegisterKey: (until: Timestamp, contents: [UInt64: [UInt8]])]>([:])
    /// Whether this node sends messages.
    let isSending = Atomic(false)

    /// Call this method before erasing a record whose latest version is `current`, written at `time`.
    ///
    /// Returns `false` if that was too long ago to matter. The caller must then ask again for any later version.
    func prepareErasure(of key: RegisterKey, _ current: Version, writtenAt time: Timestamp, _ records: Records) async
        -> Bool
    {
        let (now, until) = (records.now, time.adding(milliseconds: Self.period))
        guard now < until else { return false }
        let first = current.number - min(current.number, Self.depth) + 1
        let versions = await records.registers.history(key, first...current.number)
        forget(at: now)
        kept.withLock { kept in
            guard kept.count < Self.capacity else { return }
            // An earlier erasure may already have changed the stored versions.
            var contents = kept[key]?.contents.filter { $0.key >= first } ?? [:]
            for version in versions where contents[version.number] == nil { contents[version.number] = version.content }
            kept[key] = (until, contents)
        }
        let age = max(0, Int64(now.millisecondsSinceEpoch) - Int64(time.millisecondsSinceEpoch))
        guard isSending.load(ordering: .relaxed) else {
            // Only a node that looks for notices calls `forget`.
            Task { [weak self] in
                try? await Task.sleep(for: .milliseconds(Self.period - age))
                self?.kept.withLock { if $0[key]?.until == until { $0[key] = nil } }
            }
            return true
        }
        if age < Self.headStart { try? await Task.sleep(for: .milliseconds(Self.headStart - age)) }
        return true
    }

    /// Returns a version's content from before an erasure, if it is still kept.
    func content(of key: RegisterKey, version: UInt64) -> [UInt8]? {
        kept.withLock { $0[key]?.contents[version] }
    }

    /// Drops the versions whose time is up.
    func forget(at now: Timestamp) {
        kept.withLock { $0 = $0.filter { $0.value.until > now } }
    }
}
