import Numbering
import Replication
import Synchronization
import Wire

/// Tracks the API keys and sessions whose use is being recorded, so that many concurrent requests cause only one write.
final class UseRecorder: Sendable {
    /// The number of milliseconds to wait before retrying a failed write.
    static let pause: Int64 = 60_000
    static let capacity = 10_000

    private let records: Records
    private let tries = Mutex<[RegisterKey: Timestamp]>([:])

    init(records: Records) {
        self.records = records
    }

    /// Records an API key's use in the background, if an update is due.
    func note(_ key: Versioned<APIKeyRecord>, by caller: Caller, at now: Timestamp) {
        let interval = RecordUse.apiKeyInterval
        guard isDue(after: key.record.lastUsedAt, interval, at: now) else { return }
        let register = RegisterKeys.key(madeAPIKey: key.record.id)
        guard begins(register, at: now) else { return }
        let use = RecordUse(context: records.context(records.ownRequest(of: caller)), interval: interval)
        // The task ends when its consensus round ends, and nothing waits for the task.
        Task { [records] in
            let _: Versioned<APIKeyRecord>? = try? await records.run(register, use.decide)
        }
    }

    /// Records a session's use, unless its previous use was recorded within `interval` milliseconds.
    func note(_ session: Versioned<SessionRecord>, by caller: Caller, at now: Timestamp, every interval: Int64) {
        guard isDue(after: session.record.lastUsedAt, interval, at: now) else { return }
        let register = RegisterKeys.key(session: session.record.id)
        guard begins(register, at: now) else { return }
        let use = RecordUse(context: records.context(records.ownRequest(of: caller)), interval: interval)
        Task { [records] in
            let _: Versioned<SessionRecord>? = try? await records.run(register, use.decide)
        }
    }

    private func isDue(after last: Timestamp?, _ interval: Int64, at now: Timestamp) -> Bool {
        records.limits.recordsUse && last.map { $0.adding(milliseconds: interval) <= now } ?? true
    }

    /// Whether this request should be the one to record the use of an API key or session.
    private func begins(_ key: RegisterKey, at now: Timestamp) -> Bool {
        tries.withLock { tries in
            if let last = tries[key], now < last.adding(milliseconds: Self.pause) { return false }
            if tries.count >= Self.capacity {
                tries = tries.filter { now < $0.value.adding(milliseconds: Self.pause) }
            }
            guard tries.count < Self.capacity else { return false }
            tries[key] = now
            return true
        }
    }
}
