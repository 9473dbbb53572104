import Numbering
import Replication

/// The result of a request to the registry.
public enum Answer<Value: Sendable>: Sendable {
    /// The request succeeded. `isReplay` means that an earlier attempt of the request already took effect, so this
    /// attempt wrote nothing.
    ///
    /// The case is indirect because records are large and results are copied often.
    indirect case done(Value, isReplay: Bool)
    /// A rule or a record's state forbids the command, and nothing was written. A quorum has confirmed the record's
    /// state.
    case rejected(Refusal)
    /// The outcome is unknown: the request may take effect now or later. Retry with the same request ID on any node.
    case unknown
    /// This node could not attempt the request. Nothing was written, and another node may succeed.
    case unavailable(Outcome.Refusal)
    /// This node cannot decode the record, for example because other nodes run a newer release. Nothing was written.
    case unreadable

    /// Transforms the result's value.
    public func map<Other>(_ transform: (Value) -> Other) -> Answer<Other> {
        do { return .done(transform(try value()), isReplay: isReplay) } catch { return Answer<Other>(error) }
    }

    /// Chains a step that can itself fail.
    func flatMap<Other>(_ next: (Value) async -> Answer<Other>) async -> Answer<Other> {
        do { return await next(try value()) } catch { return Answer<Other>(error) }
    }

    /// Whether an earlier attempt of the request already took effect.
    package var isReplay: Bool {
        if case .done(_, true) = self { true } else { false }
    }

    package var refusal: Refusal? {
        guard case .rejected(let refusal) = self else { return nil }
        return refusal
    }
}
