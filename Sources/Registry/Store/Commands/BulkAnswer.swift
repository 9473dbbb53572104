import Numbering

/// The outcome of one command in a batch.
enum BulkAnswer<Record: StoredRecord>: Sendable {
    /// The command wrote this version.
    case written(version: UInt64)
    /// This attempt of the command wrote no new version, or its outcome is unknown.
    indirect case other(Answer<Versioned<Record>>)

    var failure: RequestFailure? {
        if case .other(let answer) = self { answer.failure } else { nil }
    }
}
