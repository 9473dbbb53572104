import Numbering

/// How one of many commands ended.
enum BulkAnswer<Record: StoredRecord>: Sendable {
    /// It made this version.
    case written(version: UInt64)
    /// It made none now, or nobody knows.
    indirect case other(Answer<Versioned<Record>>)

    var refusal: Refusal? {
        guard case .other(let answer) = self else { return nil }
        return answer.refusal
    }
}
