import Dispatch
import Logging
import Paxos
import Registry
import Replication
import Storage
import Synchronization

/// Carries out erasures in this node's own store: it rewrites the history, then the index, then the files.
///
/// The index lists the records to erase, and a record is removed from that list only after its erased data is gone from
/// the store's files. Every step can be repeated, so a crash at any point just means that the next start does the work
/// again.
final class ErasureSweeper: Sendable {
    private struct Rewrite {
        let row: [UInt8]
        let key: RegisterKey
        let version: UInt64
    }

    private struct State {
        var isRunning = false
        var isStopped = false
        var schedule = PurgeSchedule()
    }

    private let store: Store
    private let logger: Logger
    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "space.e164.erasure", qos: .utility)

    init(store: Store, logger: Logger) {
        self.store = store
        self.logger = logger
    }

    /// Starts a pass in the background, unless one is running or the last purge was too recent.
    func wake() {
        let mustStart = state.withLock { state in
            guard !state.isRunning, !state.isStopped, !state.schedule.isResting(at: .now) else { return false }
            state.isRunning = true
            return true
        }
        guard mustStart else { return }
        queue.async { [self] in
            sweep()
            state.withLock { $0.isRunning = false }
        }
    }

    /// Interrupts the current erasure pass and waits for it to end, so that the store can be closed.
    func stop() async {
        state.withLock { $0.isStopped = true }
        await withCheckedContinuation { (continuation: CheckedContinuation<Void, Never>) in
            // Canceling blocks until RocksDB responds, so it can't run on the caller's thread or be queued behind the
            // running pass.
            DispatchQueue.global().async { [self] in
                store.cancelPurge()
                queue.async { continuation.resume() }
            }
        }
    }

    /// Rewrites all files, between two passes. Returns `false` if that must be tried again.
    func purgeAllFiles() async -> Bool {
        await withCheckedContinuation { continuation in
            queue.async { [self] in
                let isPossible: Bool = !isStopped && !store.hasCheckpoint && store.hasRoomToPurge
                continuation.resume(returning: isPossible && store.purgeAllFiles() && !store.hasCheckpoint)
            }
        }
    }

    private var isStopped: Bool { state.withLock { $0.isStopped } }

    private func sweep() {
        guard !isStopped, !store.isDiskNearlyFull, store.indexRebuildPercent == nil else { return }
        let rewrites = rewriteHistories()
        let isDue = state.withLock { $0.schedule.isDue(records: rewrites.count, at: .now) }
        guard isDue, !isStopped, !store.hasCheckpoint else { return }
        guard store.hasRoomToPurge else {
            logger.warning("erased data remains in this node's files until there is enough disk space to rewrite them")
            state.withLock { $0.schedule.rest(until: .now + .seconds(60)) }
            return
        }
        let start = ContinuousClock.now
        guard store.purgeFiles(of: Array(Set(rewrites.map(\.key)))) else { return }
        // A peer may have sent a version before the erasure, and this node may have stored it during the purge. In that
        // case, the record stays on the list of records to erase.
        let done = rewrites.filter { !isStopped && !rewriteHistory(of: $0.key).isChanged }
        guard !done.isEmpty, store.markPurged(done.map { ($0.key, $0.version) }) else { return }
        store.forgetIndex(done.map(\.row))
        let duration = ContinuousClock.now - start
        state.withLock { $0.schedule.notePurge(lasting: duration, at: .now) }
        logger.notice("erased data was purged from this node's files", metadata: ["record.count": "\(done.count)"])
    }

    /// Rewrites the history of each listed record, and returns the records whose files still need a purge.
    private func rewriteHistories() -> [Rewrite] {
        var rewrites: [Rewrite] = []
        var last: [UInt8]?
        repeat {
            let rows = store.indexScan(prefix: RegistryIndex.erasures, after: last, limit: 256)
            var finished: [[UInt8]] = []
            for row in rows {
                guard let (key, version) = RegistryIndex.erasure(of: row) else { continue }
                // A crash or a rebuild brings the row back, but that does not require another purge.
                if rewriteHistory(of: key).orderedIn == version, store.purgedVersion(of: key) != version {
                    rewrites.append(Rewrite(row: row, key: key, version: version))
                } else {
                    finished.append(row)
                }
            }
            store.forgetIndex(finished)
            last = rows.count == 256 ? rows.last : nil
        } while last != nil && rewrites.count < PurgeSchedule.limit && !isStopped
        return rewrites
    }

    private func rewriteHistory(of key: RegisterKey) -> (isChanged: Bool, orderedIn: UInt64) {
        let redaction = Redaction(key, current: store.chosenVersion(key)?.version)
        let isChanged = store.rewriteHistory(of: key, through: redaction.through) { redaction.replacement(for: $0) }
        return (isChanged, redaction.orderedIn)
    }
}
