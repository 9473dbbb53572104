import Numbering

extension API {
    /// The fields that a number gets at the instant of its port. Only the gaining carrier can set them.
    public struct PortRoutingDraft: RequestBody {
        public static let shape = Shape(Self())
        public let routingNumber = NumberFields().routingNumber
        public let reachability = NumberFields().reachability
        public let cnam = NumberFields().cnam
        public let customer = NumberFields().customer
    }

    /// Routing for some of an order's numbers, which overrides the order's routing field by field.
    public struct NumberRoutingDraft: RequestBody {
        public static let shape = Shape(Self())
        public let numbers = Member(
            "numbers", .list(.text, minimum: 1, limit: PortRecord.maximumCount), "Numbers and ranges."
        )
        public let fields = PortRoutingDraft()
    }

    /// The fields of the whole port can also stand outside `routing`.
    public struct PortRerouting: RequestBody {
        public static let shape = Shape(Self())
        public let fields = PortRoutingDraft()
        public let routings = PortRoutings()
    }

    public struct PortRoutings: RequestBody {
        public static let shape = Shape(Self())
        public let routing = Member.portRouting
        public let numberRouting = Member.numberRouting
        public let replaceRouting = Member.replaceRouting
    }

    /// The fields that a number gets at the instant of its port. A member is omitted if it is not set, or if the caller
    /// may not see it: the other parties see only the LRN.
    public struct PlannedRouting: ResponseBody {
        public static let shape = Shape(Self())
        public let routingNumber = Member("routingNumber", optional: .number, "The location routing number (LRN).")
        public let reachability = Member("reachability", optional: .list(.object(Reachability.self)))
        public let cnam = Member("cnam", optional: .text, "The caller name.")
        public let customer = Member("customer", optional: .text, "The ID of the gaining carrier's customer.")
    }
}

extension Member where Value == Model<API.PortRoutingDraft>? {
    static let portRouting = Member(
        "routing", optional: .object(API.PortRoutingDraft.self), refusesNull: true,
        "The LRN, SIP addresses, caller name and customer that apply at the instant of the port."
    )
}

extension Member where Value == [Model<API.NumberRoutingDraft>]? {
    static let numberRouting = Member(
        "numberRouting", optional: .list(.object(API.NumberRoutingDraft.self), limit: PortRecord.maximumCount),
        refusesNull: true, "Values for some of the numbers, which override those in routing."
    )
}

extension Member where Value == Bool {
    static let replaceRouting = Member(
        "replaceRouting", .boolean, default: false,
        "Discard all of the port's earlier routing first."
    )
}
