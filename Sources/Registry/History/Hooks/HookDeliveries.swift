import Numbering

/// Delivers webhook events and tracks the results.
package protocol HookDeliveries: Sendable {
    /// Returns the reason this node would never send to a URL, as far as the node can tell without network access.
    func problem(of address: WebAddress) -> String?

    /// Returns a webhook's recent deliveries, newest first.
    func deliveries(of hook: String) async -> [HookDelivery]

    /// Returns the IDs of the webhooks whose receivers are not accepting events.
    func failingHooks() async -> Set<String>

    /// Sends a test event and waits a few seconds for the result. A retry with the same `request` does not send a
    /// second event.
    func test(_ hook: HookRecord, request: RequestID) async -> HookDelivery?

    /// Resends an event under its original ID and waits for the result. Returns `nil` if this node does not know the
    /// delivery.
    func resend(_ delivery: String, of hook: HookRecord, request: RequestID) async -> HookDelivery?
}

/// The delivery of one event to a webhook's URL.
public struct HookDelivery: Sendable {
    public let id: String
    /// The event ID (`webhook-id`), which is the same for every attempt.
    public let event: String
    /// The event type, such as `number.port`.
    public let type: String
    /// The node that sends the event.
    public let node: UInt16
    /// The delivery's state: `waiting`, `sending`, `sent` or `failed`.
    public let state: String
    public let attempts: Int
    public let queuedAt: Timestamp
    /// When the delivery entered its state, or when it will be retried.
    public let time: Timestamp
    /// The start of the receiver's latest response, or the reason that there was no response.
    public let answer: String?
    /// The event's JSON payload.
    public let body: String

    public init(
        id: String,
        event: String,
        type: String,
        node: UInt16,
        state: String,
        attempts: Int,
        queuedAt: Timestamp,
        time: Timestamp,
        answer: String?,
        body: String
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
        self.body = body
    }
}
