import Foundation
import Numbering
import Registry
import Synchronization

/// The imports that this node runs, and the files and reports that it keeps for a while. None of that is replicated.
package final class ImportJobs: Sendable {
    package struct Limits: Sendable {
        /// Where files are kept.
        package var folder: String = NSTemporaryDirectory()
        /// The most bytes of a file, packed or unpacked.
        package var fileSize: Int = 1 << 30
        package var rows: Int = 20_000_000
        package var partSize: Int = 5_000
        /// How long a part's undecided rows are tried again.
        package var retryTimeout: Duration = .seconds(30)

        package init() {}
    }

    private struct Key: Hashable {
        let owner: String
        let id: RequestID
    }

    private static let previewMilliseconds: Int64 = 3_600_000
    private static let reportDays: Int = 1
    /// The most previews with a file for each carrier, and the most memory for the reports of all.
    private static let previewCount: Int = 4
    private static let reportBytes: Int = 256 << 20

    package let limits: Limits
    /// One carrier gets half of the turns and of the queue.
    let turns = RequestQueue(limit: 4, waitingLimit: 128, timeout: .seconds(3_600))
    private let jobs: Mutex<[Key: ImportJob]> = Mutex([:])
    /// Set when the node stops.
    let isClosed: Atomic<Bool> = Atomic(false)
    private let observesErasures: Atomic<Bool> = Atomic(false)

    package init(limits: Limits = Limits()) { self.limits = limits }

    /// How many files this node has.
    package var fileCount: Int { all.count(where: \.hasFile) }

    private var all: [ImportJob] { jobs.withLock { Array($0.values) } }

    subscript(id: RequestID, caller: Caller) -> ImportJob? {
        jobs.withLock { $0[Key(owner: caller.principal, id: id)] }
    }

    /// Adds a job in place of any that has ended. Returns the job that has the ID from now on.
    func add(_ job: ImportJob, _ storedJobs: Jobs) -> ImportJob {
        if !observesErasures.exchange(true, ordering: .relaxed) {
            storedJobs.observeErasures { [weak self] carrier, time in self?.forget(of: carrier, before: time) }
        }
        return jobs.withLock { jobs in
            let key = Key(owner: job.request.caller.principal, id: job.request.id)
            if let running = jobs[key], !running.hasEnded { return running }
            jobs[key] = job
            return job
        }
    }

    func remove(_ job: ImportJob) {
        let key = Key(owner: job.request.caller.principal, id: job.request.id)
        jobs.withLock { if $0[key] === job { $0[key] = nil } }
    }

    /// Nothing tells which rows are about the person, so all that the carrier or an administrator has sent is deleted.
    private func forget(of carrier: OCN?, before time: Timestamp) {
        for job in all where job.settings.kind.isPrivate && job.summary.createdAt < time {
            let own: OCN? = job.request.caller.carrier
            if own == nil || carrier == nil || own == carrier { job.forget() }
        }
    }

    /// Deletes what is too old, and then the oldest reports of the carrier that has the most.
    package func tidy(at now: Timestamp) {
        var kept: [String: [(job: ImportJob, size: Int)]] = [:]
        for job in all.filter(\.hasEnded).sorted(by: { $0.summary.updatedAt > $1.summary.updatedAt }) {
            let (end, owner) = (job.summary.updatedAt, job.request.caller.principal)
            if end.adding(milliseconds: Self.previewMilliseconds) < now
                || job.hasFile && kept[owner, default: []].count(where: \.job.hasFile) >= Self.previewCount
            {
                job.deleteFile()
            }
            if end.adding(days: Self.reportDays) < now {
                remove(job)
            } else {
                kept[owner, default: []].append((job, (job.outcome?.size ?? 0) + (1 << 18)))
            }
        }
        var sizes: [String: Int] = kept.mapValues { $0.reduce(0) { $0 + $1.size } }
        while sizes.values.reduce(0, +) > Self.reportBytes, let owner = sizes.max(by: { $0.value < $1.value })?.key,
            let oldest = kept[owner]?.popLast()
        {
            remove(oldest.job)
            sizes[owner]? -= oldest.size
        }
    }

    /// Deletes old files and reports until the task is canceled. Then it ends the jobs, which use the store.
    package func run(_ records: Records) async {
        while (try? await Task.sleep(for: .seconds(60))) != nil { tidy(at: records.now) }
        isClosed.store(true, ordering: .sequentiallyConsistent)
        for job in all { job.stop() }
        // A canceled task can't wait.
        await Task { [all] in for job in all { while await !job.wait(upTo: .seconds(1)) {} } }.value
    }
}
