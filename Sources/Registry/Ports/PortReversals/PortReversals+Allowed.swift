import Numbering

/// Tells interfaces which actions to offer for a reversal, by asking the commands that would run them.
extension PortReversals {
    /// Whether the caller could ask to reverse a port. The request itself finds out which numbers can be returned.
    package func allowsRequest(_ subject: PortAddress, of port: CompletedPort, caller: Caller) -> Bool {
        records.refusal(for: caller.proposing, on: nil) { request in
            RequestReversal(
                context: records.context(request),
                id: Identifier("port reversal", of: request),
                subject: subject,
                cause: .other,
                port: port,
                policy: ports.policy
            ).decide
        } == nil
    }

    /// Whether the caller could approve, decline or withdraw a reversal that was just read.
    package func allows(_ step: AnswerReversal.Step, on entry: Versioned<PortReversalRecord>, caller: Caller) -> Bool {
        records.refusal(for: caller, on: entry) { AnswerReversal(context: records.context($0), step: step).decide }
            == nil
    }
}
