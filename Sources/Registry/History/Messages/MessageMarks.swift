import Numbering
import Replication

/// The delivery progress (marks) of all messages whose IDs share the same first four digits, stored together in one
/// record.
///
/// There are at most 65,536 records of message marks, and old marks are dropped, so storage stays bounded. A mark can
/// be dropped once no node could still send its message (`Sources/Adapters/Notification/DESIGN.md`, "Connected").
struct MessageMarks {
    private static let prefix = "m"
    /// The number of leading digits of a message ID that select its record.
    private static let digits = 4
    /// The minimum time a message mark is kept, in milliseconds: three times `NumberRecord.noticePeriod`, plus a day
    /// for clock skew. After the first notice period, later versions of the number no longer trigger the message. After
    /// the second notice period, no node finds the last version that triggered the message. After the third notice
    /// period, even a node that found that version at the last moment has stopped trying to send the message.
    static let period = 3 * NumberRecord.noticePeriod + 86_400_000
    /// The number of most recent message marks that are kept regardless of age. The age of the other marks is measured
    /// from the earliest of these recent marks. A node with a wrong clock must therefore write at least `spared` marks
    /// to the same record before any mark is evicted too early.
    static let spared = 4
    /// The maximum number of marks in one record. When the limit is exceeded, the oldest marks are dropped.
    static let limit = 1_000

    /// The marks, newest first.
    private(set) var marks: [MessageMark] = []

    init() {}

    /// Returns the key of the record that holds a message's mark, or `nil` if the message ID is invalid.
    static func key(of message: String) -> RegisterKey? {
        guard message.utf8.count > digits else { return nil }
        return RegisterKey(checking: prefix + message.prefix(digits))
    }

    /// Whether a key belongs to a record of message marks. Earlier versions of a record of message marks are not
    /// needed.
    static func isKey(_ key: RegisterKey) -> Bool { key.text.hasPrefix(prefix) && key.count == digits + 1 }

    subscript(id: String) -> MessageMark? { marks.first { $0.id == id } }

    /// Stores a mark, replacing an earlier one for the same message, and drops expired marks.
    mutating func keep(_ mark: MessageMark) {
        marks.removeAll { $0.id == mark.id }
        marks.append(mark)
        marks.sort { ($1.time, $1.id) < ($0.time, $0.id) }
        guard marks.count > Self.spared else { return }
        let end = marks[Self.spared - 1].time.adding(milliseconds: -Self.period)
        marks.removeAll { $0.time < end }
        marks.removeLast(max(0, marks.count - Self.limit))
    }

    // MARK: - Content

    var content: [UInt8] {
        var lines = JobLines()
        for mark in marks { lines.add("mark", mark.values) }
        return Array(lines.text.utf8)
    }

    /// Returns `nil` if the input cannot be decoded.
    init?(content: [UInt8]) {
        guard let text = String(validating: content, as: UTF8.self), let lines = JobLines(text) else { return nil }
        for values in lines.all("mark") {
            guard let mark = MessageMark(values: values) else { return nil }
            marks.append(mark)
        }
    }
}
