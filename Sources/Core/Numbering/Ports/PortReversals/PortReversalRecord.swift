/// The reversal of a mistaken port, for one number or for a whole port order.
///
/// The record holds the carriers' agreement. It has no free text and nothing from the numbers' records, so both carriers
/// can see all of it. See `docs/reference/PORT-RULES.md`, "Reversing a port".
public struct PortReversalRecord: RegistryRecord {
    @nonexhaustive(warn)
    public enum State: String, CaseIterable, Sendable {
        /// One carrier has asked, and the other has not answered.
        case requested
        /// The numbers are being returned.
        case approved
        case completed
        /// The reversal was approved, but none of its numbers could be returned any more.
        case failed
        case declined
        case withdrawn
        /// Nobody answered before the deadline. This state is never stored.
        case expired
    }

    /// Why the port was a mistake.
    @nonexhaustive(warn)
    public enum Cause: String, CaseIterable, Sendable {
        case wrongNumber = "wrong-number"
        case notAuthorized = "not-authorized"
        case tooEarly = "too-early"
        case other

        /// A sentence that explains the cause.
        public var sentence: String {
            switch self {
            case .wrongNumber: "The wrong number was ported."
            case .notAuthorized: "The subscriber did not authorize the port."
            case .tooEarly: "The port took place before service was ready."
            case .other: "The port was a mistake."
            }
        }
    }

    package let id: Identifier
    package var port: CompletedPort
    /// Whether the reversal was requested for the whole of `port.order`, as opposed to one number.
    package let isWholeOrder: Bool
    package let cause: Cause
    /// The stored state. Use `state(at:)`, which accounts for the deadline.
    package var state: State
    /// The numbers that are or were returned, in ascending order.
    package var numbers: [TelephoneNumber]
    /// The numbers that cannot be returned, in ascending order, by the problem code that says why.
    package var skipped: [String: [TelephoneNumber]] = [:]
    package let requestedBy: PortParty
    package let requestedAt: Timestamp
    /// The end of the reversal window, after which the request can no longer be approved.
    package let respondBy: Timestamp
    /// The party that approved, declined or withdrew the request. A completed reversal has none if another reversal
    /// returned its numbers.
    package var answeredBy: PortParty?
    package var provenance: Provenance
    package var requests = RequestRing()

    package init(
        id: Identifier,
        port: CompletedPort,
        isWholeOrder: Bool,
        cause: Cause,
        state: State,
        numbers: [TelephoneNumber],
        requestedBy: PortParty,
        requestedAt: Timestamp,
        respondBy: Timestamp,
        provenance: Provenance
    ) {
        self.id = id
        self.port = port
        self.isWholeOrder = isWholeOrder
        self.cause = cause
        self.state = state
        self.numbers = numbers
        self.requestedBy = requestedBy
        self.requestedAt = requestedAt
        self.respondBy = respondBy
        self.provenance = provenance
    }

    package func state(at now: Timestamp) -> State {
        state == .requested && respondBy <= now ? .expired : state
    }

    /// Whether the reversal is waiting for an answer or is being carried out.
    package func isOpen(at now: Timestamp) -> Bool { state == .approved || state(at: now) == .requested }

    /// The carrier that asked, or `nil` if a system administrator decided.
    package var requester: OCN? { requestedBy == .gaining ? port.gaining : requestedBy == .losing ? port.losing : nil }

    /// The carrier whose answer is needed, or `nil` if a system administrator decided.
    package var respondent: OCN? { requester.map { $0 == port.gaining ? port.losing : port.gaining } }

    package func isRequested(by caller: Caller) -> Bool { caller.sides(with: requester, against: respondent) }

    /// What the reversal was requested for.
    package var subject: PortAddress? {
        if isWholeOrder { return port.order.map(PortAddress.order) }
        return (numbers.first ?? skipped.values.first?.first).map(PortAddress.number)
    }
}

/// Identifies a port that has taken place, so that a reversal never affects a later port of the same number.
package struct CompletedPort: Hashable, Sendable {
    /// The gaining carrier, or its successor after a merger.
    package var gaining: OCN
    /// The carrier that the number was ported to.
    package let firstGaining: OCN
    /// The losing carrier, or its successor after a merger. Successors make no difference to equality.
    package var losing: OCN
    package let order: Identifier?
    package let portedAt: Timestamp

    package init(gaining: OCN, losing: OCN, order: Identifier?, portedAt: Timestamp) {
        self.gaining = gaining
        firstGaining = gaining
        self.losing = losing
        self.order = order
        self.portedAt = portedAt
    }

    /// Returns `nil` unless the port has taken place. The port may have been reversed since.
    package init?(_ port: NumberPort?) {
        guard let port, port.state == .completed || port.isReversed, let losing = port.losing else { return nil }
        self.init(gaining: port.gaining, losing: losing, order: port.order, portedAt: port.dueAt)
    }

    /// Returns `nil` unless the order's numbers have been ported.
    package init?(_ order: PortRecord, at now: Timestamp) {
        guard order.state == .completed || order.state == .moving && order.dueAt <= now else { return nil }
        self.init(gaining: order.gaining, losing: order.losing, order: order.id, portedAt: order.dueAt)
    }

    /// The end of the reversal window.
    package func reversibleUntil(_ policy: PortingPolicy) -> Timestamp { portedAt.adding(days: policy.reversalDays) }

    package static func == (one: CompletedPort, other: CompletedPort) -> Bool {
        (one.firstGaining, one.order, one.portedAt) == (other.firstGaining, other.order, other.portedAt)
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(portedAt) }
}

extension NumberPort {
    /// Whether the port took place and was then reversed. Such a port is stored as canceled, a state that every client
    /// knows.
    package var isReversed: Bool { state == .cancelled && cancelledIn == .completed }
}

extension PortReversalRecord: ErasableRecord {}

extension PortReversalRecord: ClassifiedRecord {
    package static let open = PropertyClass(
        .portParties,
        [
            "id", "port", "isWholeOrder", "cause", "state", "numbers", "skipped", "requestedBy", "requestedAt",
            "respondBy", "answeredBy",
        ]
    )

    package func stake(of caller: Caller) -> Stake {
        Stake(of: caller, between: port.gaining, and: port.losing)
    }
}
