import Formats
import Numbering

extension API {
    /// A webhook: a URL that receives number events.
    public struct Hook: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let url = Member("url", .text)
        public let kinds = Member("kinds", .list(.openChoice(NumberEvent.Kind.self)))
        public let ocn = Member("ocn", nullable: .ocn, "The carrier whose numbers are reported, or null for all.")
        public let state = Member("state", .openChoice(HookState.self))
        public let createdAt = Member("createdAt", .time)
        public let madeBy = Member("madeBy", .text)
        public let version = Member("version", .version)
        public let secret = Member("secret", nullable: .text, "A new signing secret, which is returned only once.")
        public let note = Member("note", optional: .text, "Why the secret is null, or why this node sends no events.")
    }

    public struct HookDraft: RequestBody {
        public static let shape = Shape(Self())
        public let url = Member("url", .text)
        public let kinds = Member("kinds", optional: .eventKinds, "The events to send. Defaults to all.")
        public let ocn = Member("ocn", optional: .ocn, "The carrier whose numbers to report. Defaults to your own.")
    }

    public struct HookChange: RequestBody {
        /// The states that a caller can set.
        @nonexhaustive(warn)
        public enum State: String, CaseIterable, Sendable {
            case active, paused
        }

        public static let shape = Shape(Self())
        public let url = Member("url", optional: .text)
        public let kinds = Member("kinds", optional: .eventKinds)
        public let state = Member("state", optional: .choice(State.self))
    }

    /// The delivery of one event to one webhook.
    public struct HookDelivery: ResponseBody {
        @nonexhaustive(warn)
        public enum State: String, CaseIterable, Sendable {
            case waiting, sending, sent, failed
        }

        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let event = Member("event", .text, "The webhook-id header.")
        public let type = Member("type", .text, "The event's type, such as number.port.")
        public let node = Member("node", .count)
        public let state = Member("state", .openChoice(State.self))
        public let attempts = Member("attempts", .count)
        public let queuedAt = Member("queuedAt", .time)
        public let time = Member("time", .time, "When the delivery entered its state, or when it will be retried.")
        public let answer = Member("answer", nullable: .text, "The receiver's response, or why there was none.")
    }
}

extension ValueType where Value == [NumberEvent.Kind] {
    fileprivate static let eventKinds = list(.choice(NumberEvent.Kind.self), limit: NumberEvent.Kind.allCases.count)
        .stating("minItems", 1)
}
