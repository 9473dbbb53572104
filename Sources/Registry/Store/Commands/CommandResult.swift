import Numbering

/// What became of a command in a batch.
protocol CommandResult {
    var failure: RequestFailure? { get }

    init(_ failure: RequestFailure)
}

extension CommandResult {
    var isUnknown: Bool { failure == .unknown }

    /// Whether it succeeded, or still may.
    var mayBeWritten: Bool { failure == nil || isUnknown }
}

extension Result: CommandResult where Failure == RequestFailure {
    init(_ failure: RequestFailure) { self = .failure(failure) }
}

extension BulkAnswer: CommandResult {
    init(_ failure: RequestFailure) { self = .other(.failure(failure)) }
}
