import Numbering

/// A message's delivery progress. The progress is replicated so that a node that takes over the delivery knows whether
/// the message was sent.
///
/// The mark holds neither the message's content nor its address. Each node derives the content and the address from the
/// record version that caused the message.
public struct MessageMark: Hashable, Sendable {
    /// The message ID, as 32 hexadecimal digits.
    public var id: String
    /// The node that sends the message.
    public var owner: UInt16
    /// When the event occurred, or when the node queued the message.
    public var queuedAt: Timestamp
    public var state: State
    /// The number of delivery attempts.
    public var attempts: Int
    /// The reason the last attempt failed, as worded by this program. For a webhook event, this is the receiver's
    /// response.
    public var problem: String?

    public enum State: Hashable, Sendable {
        case waiting(until: Timestamp)
        case sending(until: Timestamp)
        case sent(at: Timestamp)
        case failed(at: Timestamp)
    }

    public init(id: String, owner: UInt16, queuedAt: Timestamp, state: State, attempts: Int, problem: String?) {
        self.id = id
        self.owner = owner
        self.queuedAt = queuedAt
        self.state = state
        self.attempts = attempts
        self.problem = problem
    }

    /// Whether the message has reached a final state.
    public var isDone: Bool {
        switch state {
        case .waiting, .sending: false
        case .sent, .failed: true
        }
    }

    /// The time of the latest known update.
    var time: Timestamp {
        switch state {
        case .waiting(let time), .sending(let time), .sent(let time), .failed(let time): max(time, queuedAt)
        }
    }

    // MARK: - As the values of a line

    var values: [String] {
        let (name, time): (String, Timestamp) =
            switch state {
            case .waiting(let until): ("waiting", until)
            case .sending(let until): ("sending", until)
            case .sent(let time): ("sent", time)
            case .failed(let time): ("failed", time)
            }
        let times = [queuedAt, time].map { "\($0.millisecondsSinceEpoch)" }
        return [id, "\(owner)", times[0], "\(attempts)", name, times[1]] + (problem.map { [$0] } ?? [])
    }

    /// Returns `nil` if the input cannot be decoded.
    init?(values: [String]) {
        guard values.count >= 6, let owner = UInt16(values[1]), let queuedAt = UInt64(values[2]),
            let attempts = Int(values[3]), let milliseconds = UInt64(values[5])
        else { return nil }
        let time = Timestamp(millisecondsSinceEpoch: milliseconds)
        let state: State
        switch values[4] {
        case "waiting": state = .waiting(until: time)
        case "sending": state = .sending(until: time)
        case "sent": state = .sent(at: time)
        case "failed": state = .failed(at: time)
        default: return nil
        }
        self.init(
            id: values[0],
            owner: owner,
            queuedAt: Timestamp(millisecondsSinceEpoch: queuedAt),
            state: state,
            attempts: attempts,
            problem: values.count > 6 ? values[6] : nil
        )
    }
}
