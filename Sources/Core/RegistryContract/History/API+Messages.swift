extension API {
    public struct MessageQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let limit = Member.limit()
    }

    /// The delivery status of a message.
    public struct Message: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let event = Member("event", .text)
        public let channel = Member.messageChannel
        public let node = Member("node", .count)
        public let state = Member("state", .word(among: ["waiting", "sending", "sent", "failed"]))
        public let attempts = Member("attempts", .count)
        public let queuedAt = Member("queuedAt", .time)
        public let time = Member("time", .time)
        public let problem = Member("problem", nullable: .text)
    }

    public struct MessageServices: ResponseBody {
        public static let shape = Shape(Self())
        public let items = Member("items", .list(.object(MessageService.self)))
        public let asOf = Member.asOf
    }

    /// The health of a message provider since the node started.
    public struct MessageService: ResponseBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let channel = Member.messageChannel
        public let state = Member("state", .word(among: ["unused", "works", "fails"]))
        public let sent = Member("sent", .count)
        public let refused = Member("refused", .count)
        public let failed = Member("failed", .count)
        public let lastSentAt = Member("lastSentAt", nullable: .time)
        public let problem = Member("problem", nullable: .text)
        public let problemSince = Member("problemSince", nullable: .time)
    }

    public struct Outbox: ResponseBody {
        public static let shape = Shape(Self())
        public let items = Member("items", .list(.object(OutboxMessage.self)))
        public let asOf = Member.asOf
    }

    /// A message that a trial node stored instead of sending.
    public struct OutboxMessage: ResponseBody {
        public static let shape = Shape(Self())
        public let time = Member("time", .time)
        public let mail = Member("mail", optional: .text)
        public let name = Member("name", nullable: .text)
        public let telephone = Member("telephone", optional: .number)
        public let event = Member("event", .text)
        public let text = Member("text", optional: .text, "The text of a notice.")
        public let by = Member("by", nullable: .text, "Who sent an invitation.")
        public let until = Member("until", optional: .time, "When a lockout ends.")
        public let code = Member("code", optional: .text)
        public let expiresAt = Member("expiresAt", optional: .time)
    }
}

extension Member where Value == String {
    static let messageChannel = Member("channel", .word(among: ["mail", "sms", "voice"]))
}
