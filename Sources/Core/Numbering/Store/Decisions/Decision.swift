/// A command's decision about one record. The same record and command produce the same decision on every node.
package enum Decision<Record: Sendable>: Sendable {
    /// Propose the given record as the next version.
    case write(Record)
    /// The request has already taken effect, so report success and write nothing.
    ///
    /// The first associated value is the current record. `firstVersion` is the version that the request produced, or
    /// `nil` if the record already matched the request or no longer lists the request.
    case repeated(Record, firstVersion: UInt64? = nil)
    /// The command is refused, and the record does not change.
    case refuse(Refusal)
}

extension Decision: Equatable where Record: Equatable {}
