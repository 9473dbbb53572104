import Numbering
import Replication

/// Why a request to the registry failed. Services throw it, and only the API and the console put it into words.
package enum RequestFailure: Error, Hashable, Sendable {
    /// A rule or a record's state forbids the command, and nothing was written. A quorum has confirmed the record's
    /// state.
    case rejected(Refusal)
    /// The outcome is unknown: the request may take effect now or later. Retry with the same request ID on any node.
    case unknown
    /// This node could not attempt the request. Nothing was written, and another node may succeed.
    case unavailable(Outcome.Refusal)
    /// This node cannot decode the record, for example because other nodes run a newer release. Nothing was written.
    case unreadable
    /// An order has more numbers than allowed.
    case tooLarge(count: Int, limit: Int)

    /// Classifies what a step of a request threw.
    package init(_ error: any Error) {
        switch error {
        case let failure as RequestFailure: self = failure
        case let refusal as Refusal: self = .rejected(refusal)
        case let error as FieldError: self = .rejected(.field(error))
        case is ScanStop: self = .unavailable(.overloaded)
        default: self = .unknown
        }
    }

    /// The rejection of a request because one of its fields breaks a rule.
    static func invalid(_ field: String, value: String = "", rule: String) -> RequestFailure {
        .rejected(.invalid(field, value, rule))
    }

    package var refusal: Refusal? {
        if case .rejected(let refusal) = self { refusal } else { nil }
    }

    /// The failure of a step that changes nothing by itself, such as a read or a claim, so that no outcome is in doubt.
    var unwritten: RequestFailure { self == .unknown ? .unavailable(.noQuorum) : self }
}

/// Runs steps that can also throw a `Refusal`, a `FieldError` or a `ScanStop`.
func requesting<Value>(_ steps: () async throws -> Value) async throws(RequestFailure) -> Value {
    do { return try await steps() } catch { throw RequestFailure(error) }
}

/// Throws a refusal, if there is one.
func refuse(_ refusal: Refusal?) throws(RequestFailure) {
    if let refusal { throw .rejected(refusal) }
}
