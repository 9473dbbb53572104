/// What a search found, and whether it looked everywhere. Finding nothing in a partial search proves nothing.
package enum Scanned<Value: Sendable>: Sendable {
    case complete(Value)
    case partial(Value)

    package init(_ value: Value, isComplete: Bool) { self = isComplete ? .complete(value) : .partial(value) }

    /// Both at once, so that a caller can't take the value without dealing with the flag.
    package var outcome: (found: Value, isComplete: Bool) {
        switch self {
        case .complete(let value): (value, true)
        case .partial(let value): (value, false)
        }
    }

    package func map<Other>(_ transform: (Value) -> Other) -> Scanned<Other> {
        Scanned<Other>(transform(outcome.found), isComplete: outcome.isComplete)
    }
}

extension ListTotal {
    init(_ rows: Scanned<some Collection>) {
        self.init(count: rows.outcome.found.count, isExact: rows.outcome.isComplete)
    }
}
