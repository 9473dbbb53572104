/// What a command decides about one record. Pure: the same record and command give the same decision everywhere.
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
