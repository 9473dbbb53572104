import Synchronization

/// The record that a command last tried to write. If that value is chosen, it does not need to be decoded again.
final class WrittenRecord<Record: StoredRecord>: Sendable {
    private let last = Mutex<(record: Record, content: [UInt8])?>(nil)

    func note(_ record: Record, _ content: [UInt8]) {
        last.withLock { $0 = (record, content) }
    }

    /// Returns the record that was written, or `nil` if different content was chosen.
    func record(of content: [UInt8]) -> Record? {
        last.withLock { $0?.content == content ? $0?.record : nil }
    }
}
