import Numbering

/// What became of a command, alone or in a batch.
protocol CommandResult {
    var refusal: Refusal? { get }
    /// Whether it succeeded, or still may.
    var mayBeWritten: Bool { get }
    var isUnknown: Bool { get }

    init(_ failure: RequestFailure)
}

extension Answer: CommandResult {
    var isUnknown: Bool { if case .unknown = self { true } else { false } }

    var mayBeWritten: Bool {
        switch self {
        case .done, .unknown: true
        case .rejected, .unavailable, .unreadable: false
        }
    }
}

extension BulkAnswer: CommandResult {
    init(_ failure: RequestFailure) { self = .other(Answer(failure)) }

    var isUnknown: Bool { if case .other(.unknown) = self { true } else { false } }

    var mayBeWritten: Bool {
        if case .other(let answer) = self { answer.mayBeWritten } else { true }
    }
}
