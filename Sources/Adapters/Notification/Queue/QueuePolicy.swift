/// The queue's timeouts and limits.
public struct QueuePolicy: Hashable, Sendable {
    /// The delay after the first failure, in milliseconds. The delay doubles with each further failure.
    public var firstRetry: Int64 = 5_000
    /// The maximum delay between attempts, in milliseconds.
    public var longestRetry: Int64 = 15 * 60_000
    /// How long a message with no expiration time is retried, in milliseconds.
    public var lifetime: Int64 = 3 * 24 * 3_600_000
    /// How long a provider may take to handle one message, in milliseconds.
    public var lease: Int64 = 60_000
    /// The lease for email, in milliseconds. Email has a longer lease than other channels because an SMTP server may
    /// take ten minutes to accept a message (`SMTPConfiguration`).
    public var mailLease: Int64 = 20 * 60_000
    /// The lease for a call, which lasts until somebody answers it, in milliseconds.
    var callLease: Int64 = 180_000
    /// How long to wait before an unanswered call is repeated, in milliseconds.
    var callAgain: Int64 = 600_000
    /// How often a phone may ring in vain for one message.
    var callLimit: Int = 3
    /// How many SMS segments or calls the provider takes on in a second. It queues the rest for hours, where no urgent
    /// message can pass them.
    package var rates: [Channel: Int] = [:]
    /// How far a paced channel may get ahead of its rate, in milliseconds.
    var burst: Int64 = 10_000
    /// The maximum backoff that a provider can request, in milliseconds.
    public var longestWait: Int64 = 3_600_000
    /// How long a message's owner may be unreachable before the next node takes over, in milliseconds.
    public var takeoverDelay: Int64 = 120_000
    /// How much longer each subsequent node in the member list waits, so that the nodes don't all start at once.
    public var takeoverStep: Int64 = 120_000
    /// Whether a node that takes over waits for the lease of a message in flight. Not waiting is faster, but sends the
    /// message twice if its owner is only cut off from the other nodes.
    public var takeoverAwaitsLease = true
    /// How long finished messages are retained to detect duplicates, in milliseconds.
    public var memory: Int64 = 7 * 24 * 3_600_000
    /// The maximum number of a node's own unfinished messages in each `Message.Room`.
    public var waitingLimit = 10_000
    /// The maximum number of finished messages to retain.
    public var doneLimit = 10_000
    /// The maximum number of messages in flight across all lanes. Each message needs its own connection.
    public var totalConcurrency = Int.max

    /// The number of messages that each lane sends concurrently, so that one slow response does not delay other
    /// messages.
    public static let concurrency = 4

    public init() {}

    func lease(of channel: Channel) -> Int64 { channel == .mail ? mailLease : channel == .voice ? callLease : lease }

    /// A call keeps its place while it rings.
    func concurrency(of lane: Lane) -> Int { lane == .channel(.voice) ? 64 : Self.concurrency }

    /// Returns how many milliseconds of its provider's rate a message uses, or `nil` if its channel isn't paced.
    func duration(of message: Message) -> Int64? {
        guard let rate = rates[message.recipient.channel] else { return nil }
        guard case .sms(let text) = message.content else { return Int64(1_000 / rate) }
        // Source: 3GPP TS 23.038 and 23.040. A part of a long message has less room than a single one.
        let (single, part): (Int, Int) = text.allSatisfy(\.isASCII) ? (160, 153) : (70, 67)
        let length: Int = text.utf16.count
        return Int64((length <= single ? 1 : (length + part - 1) / part) * 1_000 / rate)
    }

    /// The retry delay in milliseconds after the given number of failures. A count below 1 is treated as 1.
    func retry(after failures: Int) -> Int64 {
        let doublings = min(max(failures, 1) - 1, 20)
        return min(longestRetry, firstRetry << Int64(doublings))
    }

    /// Converts the backoff that a provider requested to milliseconds, capped at `longestWait`.
    func wait(seconds: Int?) -> Int64 { min(longestWait, Int64(min(max(seconds ?? 0, 0), 86_400)) * 1_000) }
}
