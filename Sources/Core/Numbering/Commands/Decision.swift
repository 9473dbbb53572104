/// What a command decides about one record. Pure: the same record and command give the same decision everywhere.
public enum Decision<Record: Sendable>: Sendable {
    /// Propose this as the next version.
    case write(Record)
    /// The request took effect before: answer success with what it brought about. Nothing is written.
    ///
    /// The record is the present one. `firstVersion` is the version that the request produced; it is `nil` when the record
    /// already was as requested, or no longer knows that version.
    case repeated(Record, firstVersion: UInt64? = nil)
    /// Nothing changes.
    case refuse(Refusal)
}

extension Decision: Equatable where Record: Equatable {}
