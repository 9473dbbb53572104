import Numbering
import Replication

/// Why a step of background work did not finish an item.
package struct Setback: Error, Equatable, Sendable {
    /// An explanation for operators. It must not contain personal data.
    let reason: String
    /// Whether the same step can succeed later. If it can't, the scheduler gives up on the item.
    package let isTemporary: Bool

    package static func temporary(_ reason: String) -> Setback { Setback(reason: reason, isTemporary: true) }

    package static func permanent(_ reason: String) -> Setback { Setback(reason: reason, isTemporary: false) }

    static let stopping = temporary("the node is shutting down")
    static let skewedClock = temporary("the node's clock is skewed")
}

extension Setback {
    /// Classifies a failure for all background work.
    package init(_ failure: RequestFailure) {
        self =
            switch failure {
            case .unknown: .temporary("too few nodes answered in time")
            case .unavailable(let cause): .temporary("the node could not attempt the request (\(cause))")
            case .rejected(.clockOff): .skewedClock
            case .rejected(.portOrderUnread): .temporary("a port order could not be read")
            case .rejected(.forked): .temporary("a forked record must be resolved first")
            case .rejected(.upgradeNeeded): .temporary("a member must be upgraded first")
            case .rejected(let refusal): .permanent("the change was refused (\(refusal.code))")
            case .unreadable: .permanent("the node can't read a record")
            case .tooLarge: .permanent("the order has too many numbers")
            }
    }

    /// Runs a step that throws its setback or a failed request. Any other error means that the step was canceled.
    static func of(_ step: () async throws -> Void) async -> Setback? {
        do {
            try await step()
            return nil
        } catch {
            return (error as? RequestFailure).map { Setback($0) } ?? error as? Setback ?? .stopping
        }
    }
}

extension Result where Failure == RequestFailure {
    /// `nil` if the request succeeded.
    package var setback: Setback? { failure.map { Setback($0) } }

    /// For a step that changes many records and accepts that a rule refuses some of them: returns such a refusal, or
    /// `nil` after a success, and throws any other setback.
    func finalRefusal() throws(Setback) -> Refusal? {
        guard let setback else { return nil }
        guard let refusal, !setback.isTemporary else { throw setback }
        return refusal
    }
}

extension Records {
    /// Runs a command that a rule may refuse. See `Answer.finalRefusal`.
    @discardableResult
    func finalRefusal<Record>(ofRunning command: Command<Record>) async throws(Setback) -> Refusal? {
        try await Answer.of { try await run(command) }.finalRefusal()
    }
}
