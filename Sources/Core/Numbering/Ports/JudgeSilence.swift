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

    package func decide(number current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        context.decideOnExisting(.completePort, current, orElse: .notFound) { current in
            var (record, operation): (NumberRecord, Operation) = (current, .completePort)
            let time: Timestamp = context.time(after: current)
            guard current.settled(at: time) == current, let port = current.port, port.state == .requested,
                port.order == nil, let respondBy = port.respondBy, applies(to: port.details)
            else { return .repeated(current) }
            switch step {
            case .wait(let end): record.port?.verdictBy = end
            case .decide(let rejected, _) where rejected.isEmpty:
                guard respondBy <= time else { return .repeated(current) }
                record.port?.verdictBy = time
                record = record.settled(at: time)
            case .decide:
                record.port?.move(to: .rejected, at: time, by: nil)
                record.port?.cause = .accountNumberMismatch
                operation = .rejectPort
            }
            record.provenance = context.provenance(of: operation, after: current.provenance, isAttempt: isUnseen)
            return .write(record)
        }
    }

    package func decide(order current: PortOrderRecord?, version: UInt64) -> Decision<PortOrderRecord> {
        context.decideOnExisting(.completePort, current, orElse: .notFound) { current in
            var order: PortOrderRecord = current
            let time: Timestamp = max(context.now, current.updatedAt)
            guard current.settled(at: time) == current, order.state == .requested,
                applies(to: order.details)
            else { return .repeated(current) }
            switch step {
            case .wait(let end): order.verdictBy = end
            case .decide(let rejected, _):
                let numbers: [TelephoneNumber] = rejected.intersection(order.asked)
                if !numbers.isEmpty {
                    order.remove(numbers, as: .rejected, cause: .accountNumberMismatch, at: time, by: nil)
                }
                if order.respondBy <= time { order.verdictBy = time }
                order = order.settled(at: time)
            }
            guard order != current else { return .repeated(current) }
            order.provenance = context.provenance(of: .completePort, after: current.provenance, isAttempt: isUnseen)
            return .write(order)
        }
    }

    /// A client sees nothing of the second deadline, so its version must not fail `If-Match`.
    private var isUnseen: Bool { if case .wait = step { true } else { false } }

    private func applies(to details: PortDetails) -> Bool {
        guard case .decide(_, let compared) = step else { return true }
        return compared.withoutConversation == details.withoutConversation
    }
}
