import Synchronization

/// The record that a command last tried to write. If that value is chosen, it does not need to be decoded again.
final class WrittenRecord<Record: StoredRecord>: Sendable {
    /// A class, so that the record isn't copied on its way into and out of the lock.
    final class Attempt: Sendable {
        let record: Record
        let content: [UInt8]
        /// Whether it creates the record.
        let isFirst: Bool

        init(_ record: consuming Record, content: [UInt8], isFirst: Bool) {
            self.record = record
            self.content = content
            self.isFirst = isFirst
        }
    }

    private let attempt = Mutex<Attempt?>(nil)

    var last: Attempt? {
        get { attempt.withLock { $0 } }
        set { attempt.withLock { $0 = newValue } }
    }
}
