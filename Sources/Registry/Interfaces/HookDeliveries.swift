import Numbering

/// Delivers webhook events and tracks the results.
public protocol HookDeliveries: Sendable {
    /// Returns the reason this node would never send to an address, as far as it can tell without network access.
    func problem(of address: WebAddress) -> String?

    /// The last deliveries of a hook, the latest first.
    func deliveries(of hook: String) async -> [HookDelivery]

    /// Sends a test event and waits a few seconds for the result. Retrying the same `request` sends nothing more.
    func test(_ hook: HookRecord, request: RequestID) async -> HookDelivery?

    /// Resends an event under its original ID and waits for the result. Returns `nil` if the delivery is unknown here.
    func resend(_ delivery: String, of hook: HookRecord, request: RequestID) async -> HookDelivery?
}

/// An event on its way to a webhook's address.
public struct HookDelivery: Sendable {
    public let id: String
    /// The event ID (`webhook-id`), which is the same for every attempt.
    public let event: String
    /// As `number.port`.
    public let type: String
    /// The node that sends it.
    public let node: UInt16
    /// `waiting`, `sending`, `sent` or `failed`.
    public let state: String
    public let attempts: Int
    public let queuedAt: Timestamp
    /// When the delivery entered its state, or when it will be retried.
    public let time: Timestamp
    /// The beginning of what the receiver answered last, or why there was no answer.
    public let answer: String?

    public init(
        id: String,
        event: String,
        type: String,
        node: UInt16,
        state: String,
        attempts: Int,
        queuedAt: Timestamp,
        time: Timestamp,
        answer: String?
    ) {
        self.id = id
        self.event = event
        self.type = type
        self.node = node
        self.state = state
        self.attempts = attempts
        self.queuedAt = queuedAt
        self.time = time
        self.answer = answer
    }
}
