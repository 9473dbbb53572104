import Numbering
import Replication

/// Why a step of a request failed. Steps throw it, and the request returns the `Answer` of the same name.
package enum RequestFailure: Error, Equatable {
    case rejected(Refusal)
    case unknown
    case unavailable(Outcome.Refusal)
    case unreadable
}

extension Answer {
    init(_ failure: RequestFailure) {
        switch failure {
        case .rejected(let refusal): self = .rejected(refusal)
        case .unknown: self = .unknown
        case .unavailable(let reason): self = .unavailable(reason)
        case .unreadable: self = .unreadable
        }
    }

    /// Runs the steps of a request until one throws a `RequestFailure`, a `Refusal`, a `FieldError` or a `ScanStop`.
    static func of(_ steps: () async throws -> Answer) async -> Answer {
        do {
            return try await steps()
        } catch let error as FieldError {
            return .rejected(.field(error))
        } catch let refusal as Refusal {
            return .rejected(refusal)
        } catch is ScanStop {
            return .unavailable(.overloaded)
        } catch {
            return Answer(error as? RequestFailure ?? .unknown)
        }
    }

    /// Returns the value, or throws the failure.
    @discardableResult
    func value() throws(RequestFailure) -> Value {
        switch self {
        case .done(let value, _): return value
        case .rejected(let refusal): throw .rejected(refusal)
        case .unknown: throw .unknown
        case .unavailable(let reason): throw .unavailable(reason)
        case .unreadable: throw .unreadable
        }
    }
}
