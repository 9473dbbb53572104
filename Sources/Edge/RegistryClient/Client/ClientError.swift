import Numbering

/// Why a request failed.
@nonexhaustive(warn)
public enum ClientError: Error, Sendable {
    /// A node rejected the request, and any other node would too.
    case refused(Problem)
    /// The request may already have taken effect or may take effect later. To learn the outcome, retry on any node with
    /// the same request ID. `cause` is the last error seen.
    case unknownOutcome(RequestID, cause: String)
    /// No node was available. Nothing was written.
    case unavailable([NodeFailure])
    /// A node sent a response that this client can't parse.
    case notUnderstood(node: String, what: String)
}

extension ClientError {
    /// The problem that a node returned, or `nil` for other errors.
    public var problem: Problem? {
        if case .refused(let problem) = self { problem } else { nil }
    }
}

/// Why one node could not handle a request.
public struct NodeFailure: Hashable, Sendable {
    public var node: String
    public var reason: String

    public init(node: String, reason: String) {
        self.node = node
        self.reason = reason
    }
}

extension ClientError: CustomStringConvertible {
    public var description: String {
        switch self {
        case .refused(let problem):
            "\(problem)"
        case .unknownOutcome(let id, let cause):
            "The outcome is unknown (\(cause)). Retry with --request-id \(id)"
        case .unavailable(let failures):
            "No node is available"
                + failures.map { "\n  \($0.node): \($0.reason)" }.joined()
        case .notUnderstood(let node, let what):
            "Unexpected response from \(node): \(what)"
        }
    }
}
