/// Lets silence approve only the numbers whose account a request names (rule T7).
///
/// Only the losing carrier's nodes can read its customers, so the clock can't decide that. An unanswered request gets a
/// second deadline, `verdictBy`, and those nodes decide between the two. If they don't, silence approves every number at
/// the second one. No verdict is stored earlier, or the gaining carrier could try one account number after another.
package struct JudgeSilence: Sendable {
    package enum Step: Sendable {
        case wait(until: Timestamp)
        /// The verdict holds only for the details that were compared.
        case decide(rejecting: [TelephoneNumber], PortDetails)
    }

    private let context: CommandContext
    private let step: Step

    package init(context: CommandContext, step: Step) { (self.context, self.step) = (context, step) }

    package func decide<Home: PortHome>(current: Home?, version: UInt64) -> Decision<Home> {
        context.decideOnExisting(.completePort, current, orElse: .notFound) { current in
            let time: Timestamp = max(context.now, current.updatedAt)
            guard current.settled(at: time) == current, current.numberRecord?.boundOrder == nil,
                let former = current.asPort(at: time), former.state == .requested, applies(to: former.details)
            else { return .repeated(current) }
            var (home, port): (Home, PortRecord) = (current, former)
            switch step {
            case .wait(let end): port.verdictBy = end
            case .decide(let rejected, _):
                let numbers: [TelephoneNumber] = rejected.intersection(port.asked)
                if !numbers.isEmpty {
                    port.remove(numbers, as: .rejected, cause: .accountNumberMismatch, at: time, by: nil)
                }
                if port.respondBy <= time { port.verdictBy = time }
            }
            guard port != former else { return .repeated(current) }
            home.store(port.settled(at: time), at: time, after: nil, by: nil)
            let operation: Operation = port.state == .rejected ? .rejectPort : .completePort
            home.provenance = context.provenance(of: operation, after: current.provenance, isAttempt: isUnseen)
            return .write(home)
        }
    }

    /// A client sees nothing of the second deadline, so its version must not fail `If-Match`.
    private var isUnseen: Bool { if case .wait = step { true } else { false } }

    private func applies(to details: PortDetails) -> Bool {
        guard case .decide(_, let compared) = step else { return true }
        return compared.withoutConversation == details.withoutConversation
    }
}
