/// A command's decision about one record. The same record and command produce the same decision on every node.
public enum Decision<Record: Sendable>: Sendable {
    /// Propose this as the next version.
    case write(Record)
    /// The request has already taken effect, so report success and write nothing.
    ///
    /// The record is the current one. `firstVersion` is the version that the request produced, or `nil` if the record
    /// already matched the request or no longer remembers that version.
    case repeated(Record, firstVersion: UInt64? = nil)
    /// Nothing changes.
    case refuse(Refusal)
}

extension Decision: Equatable where Record: Equatable {}
