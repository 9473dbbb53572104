import Numbering

extension PortAdvice {
    var paragraphs: [String] {
        guard let earlyStart else { return step.paragraphs }
        let when =
            if case .from(let time) = earlyStart { "as early as " + time } else { "at any moment before it is due" }
        return switch step {
        case .prepare:
            step.paragraphs + [
                "When you are ready, you can choose Port now on the port's page, \(when)."
            ]
        default: ["The port can take place \(when)."] + step.paragraphs
        }
    }
}

/// The English words of a port's advice. Carriers get only email, but an owner's advice must suit a text and a call too.
extension PortAdvice.Step {
    /// Whether the reader has a deadline to meet, which the subject then says.
    var needsAnswer: Bool {
        switch self {
        case .answer, .answerDate, .answerReversal: true
        default: false
        }
    }

    fileprivate var paragraphs: [String] {
        switch self {
        case .answer(let deadline, let silence, let mismatches):
            [
                "Approve or reject the port by \(deadline). If you don't answer, \(Self.outcome(silence)).",
                mismatches == 0
                    ? "Before you answer, compare the request with your customer's record."
                    : "The request doesn't match your customer's record for \(mismatches) number\(mismatches == 1 ? "" : "s").",
            ]
        case .answerDate(let deadline, let agreed):
            ["Accept or decline the earlier date by \(deadline). If you don't answer, the port stays due on \(agreed)."]
        case .keepInService:
            [
                "You don't need to answer. Keep the service running until the port is complete.",
                "If your customer didn't authorize the port, stop it on its page.",
            ]
        case .disconnect: ["Calls now go to the other carrier, so you can end the service and its billing."]
        case .askCustomer: ["If your customer didn't ask for this, lock the number on its page."]
        case .awaitAnswer(let deadline, let silence):
            ["The losing carrier has until \(deadline) to answer. If it doesn't, \(Self.outcome(silence))."]
        case .prepare: ["You don't need to answer. Have your switch and the port's routing ready by the due date."]
        case .correct: ["Check the details with your customer, and then resubmit or dismiss the request."]
        case .resolveDispute(let deadline):
            ["Resolve the dispute with the losing carrier by \(deadline), or the port expires."]
        case .testCalls: ["You now provide the service. Place a test call."]
        case .answerReversal(let deadline):
            ["Approve or reject the request by \(deadline). If you don't answer, the port stands."]
        case .readRemark: ["Read and answer it on the port's page. A remark changes no deadline."]
        case .nothing: ["You don't need to do anything."]
        case .stopOnline(let carrier):
            ["If you did not request this, log in now to stop the port, or call \(carrier) right away."]
        case .stopThrough(let carrier):
            ["If you did not request this, call \(carrier) right away and ask for the port to be stopped."]
        case .report(let carrier): ["If you did not expect this, call \(carrier) right away."]
        }
    }

    private static func outcome(_ silence: PortSilence) -> String {
        silence == .approves
            ? "the port is approved automatically, but only if it has the customer's account number"
            : "the request expires"
    }
}
