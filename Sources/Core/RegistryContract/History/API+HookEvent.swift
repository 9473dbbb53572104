import Formats
import Numbering

extension API {
    /// The body that a webhook's URL receives. Source: Standard Webhooks, "Payload structure".
    ///
    /// Verify the signature first, and then read the body:
    ///
    ///     let event = try Model<API.HookEvent>(checking: JSONValue(parsing: body))
    public struct HookEvent: ResponseBody {
        @nonexhaustive(warn)
        public enum Kind: String, CaseIterable, Sendable {
            case allocate = "number.allocate"
            case release = "number.release"
            case port = "number.port"
            case update = "number.update"
            case remark = "port.remark"
            case reversal = "port.reversal"
            case test
        }

        public static let shape = Shape(Self())
        public let type = Member("type", .openChoice(Kind.self))
        public let timestamp = Member("timestamp", .time, "When the change was made.")
        public let data = Member("data", .object(HookEventData.self), "What has changed. Empty in a test event.")

        /// The headers that every event has. Source: Standard Webhooks, "Signature scheme".
        package static let headers: [Member<String?>] = [
            .header("webhook-id", pattern: "^[!-~]+$", "The event's ID, which is the same for every attempt."),
            .header("webhook-timestamp", pattern: "^[0-9]+$", "When this attempt was sent, in seconds since 1970."),
            .header(
                "webhook-signature", pattern: "^v1,[A-Za-z0-9+/=]+( v1,[A-Za-z0-9+/=]+)*$",
                """
                One signature for each valid secret, separated by spaces. A signature is `v1,` and the Base64 \
                HMAC-SHA256 of the ID, the timestamp and the body, joined by periods.
                """
            ),
        ]
    }

    public struct HookEventData: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", optional: .number)
        public let version = Member("version", optional: .version)
        public let cluster = Member.cluster
        public let operation = Member("operation", nullableChoice: Numbering.Operation.self)
        public let state = Member("state", nullableChoice: NumberState.self)
        public let ocn = Member("ocn", nullable: .ocn)
        public let port = Member("port", nullable: .object(HookEventPort.self), "Only in number.port events.")
        public let remark = Member("remark", optional: .object(HookEventRemark.self), "Only in port.remark events.")
        public let reversal = Member(
            "reversal", optional: .object(HookEventReversal.self), "Only in port.reversal events.")
    }

    public struct HookEventRemark: ResponseBody {
        public static let shape = Shape(Self())
        public let path = Member("path", .text, "The port or order, which has the text in its conversation.")
        public let by = PortRemark().by
        public let losing = Member("losing", nullable: .ocn)
        public let gaining = Member("gaining", .ocn)
    }

    public struct HookEventReversal: ResponseBody {
        public static let shape = Shape(Self())
        public let path = Member("path", .text, "Where to read it. Its steps are below, such as /approve.")
        public let state = Member("state", .openChoice(PortReversalRecord.State.self))
        public let requestedBy = Member("requestedBy", .openChoice(PortParty.self))
        public let respondBy = Member("respondBy", .time, "Without an answer by then, the port stands.")
        public let losing = Member("losing", .ocn)
        public let gaining = Member("gaining", .ocn)
    }

    public struct HookEventPort: ResponseBody {
        public static let shape = Shape(Self())
        public let state = Member("state", .openChoice(PortState.self))
        public let losing = Member("losing", nullable: .ocn)
        public let gaining = Member("gaining", .ocn)
        public let dueAt = Member("dueAt", .time)
        public let proposedDueAt = Port().proposedDueAt
        public let cause = Member("cause", nullableChoice: PortCause.self)
        public let order = Member("order", optional: .text, "The port order that the port belongs to.")
        public let orderReference = Member("orderReference", optional: .text, "The gaining carrier's ID for the order.")
    }
}
