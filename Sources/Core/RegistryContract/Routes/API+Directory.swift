import Formats

extension API {
    /// An RDAP response: a number as its ENUM domain, or the help notices. Source: RFC 9083.
    public struct DirectoryObject: ResponseBody {
        public static let shape = Shape(Self())
        public let rdapConformance = Member("rdapConformance", .list(.text))
        public let objectClassName = Member("objectClassName", optional: .text)
        public let handle = Member("handle", optional: .number)
        public let ldhName = Member("ldhName", optional: .text)
        public let status = Member("status", .list(.text), default: [])
        public let entities = Member("entities", .list(.object(DirectoryEntity.self)), default: [])
        public let events = Member("events", .list(.object(DirectoryEvent.self)), default: [])
        public let notices = Member("notices", .list(.object(DirectoryNotice.self)), default: [])
    }

    /// An RDAP error. The last four members are the same as in the API's other errors.
    public struct DirectoryError: ResponseBody {
        public static let shape = Shape(Self())
        public let rdapConformance = Member("rdapConformance", .list(.text))
        public let errorCode = Member("errorCode", .count, "The HTTP status.")
        public let title = Member("title", .text)
        public let details = Member("description", .list(.text))
        public let type = Member("type", .text)
        public let status = Member("status", .count)
        public let code = Member("code", .text)
        public let detail = Member("detail", .text)
    }

    /// The carrier that holds a number.
    public struct DirectoryEntity: ResponseBody {
        public static let shape = Shape(Self())
        public let objectClassName = Member("objectClassName", .text)
        public let handle = Member("handle", .ocn)
        public let roles = Member("roles", .list(.text))
        public let vcardArray = Member(
            "vcardArray", ValueType<JSONValue>(schema: ["type": "array", "items": [:]], read: { $0 }, write: { $0 }),
            "The carrier's name as a jCard (RFC 7095)."
        )
    }

    public struct DirectoryEvent: ResponseBody {
        public static let shape = Shape(Self())
        public let eventAction = Member("eventAction", .text)
        public let eventDate = Member("eventDate", .time)
    }

    public struct DirectoryNotice: ResponseBody {
        public static let shape = Shape(Self())
        public let title = Member("title", .text)
        public let description = Member("description", .list(.text))
    }
}
