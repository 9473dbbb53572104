import Numbering

/// The status of an email, SMS or voice provider on one node, as administrators see it.
public struct MessageServiceState: Sendable {
    /// The provider name, such as `Twilio`.
    public let name: String
    /// The delivery channel: `mail`, `sms` or `voice`.
    public let channel: String
    /// Counts since the node started: messages accepted, messages rejected because of the recipient, and failed
    /// attempts.
    public let sentCount: Int
    public let refusedCount: Int
    public let failedCount: Int
    public let lastSentAt: Timestamp?
    /// The reason sending fails and when the failures began, or `nil` if the provider works or has not been used.
    public let problem: String?
    public let problemSince: Timestamp?

    public init(
        name: String,
        channel: String,
        sentCount: Int,
        refusedCount: Int,
        failedCount: Int,
        lastSentAt: Timestamp?,
        problem: String?,
        problemSince: Timestamp?
    ) {
        self.name = name
        self.channel = channel
        self.sentCount = sentCount
        self.refusedCount = refusedCount
        self.failedCount = failedCount
        self.lastSentAt = lastSentAt
        self.problem = problem
        self.problemSince = problemSince
    }

    /// The provider's state: `unused`, `works` or `fails`.
    public var state: String {
        if problem != nil { return "fails" }
        return sentCount + refusedCount == 0 ? "unused" : "works"
    }
}
