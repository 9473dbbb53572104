import Numbering

extension API {
    public struct PortInRequest: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = Member.gainingCarrier
        public let numbers = Member(
            "numbers", optional: .list(.text, minimum: 1, limit: PortRecord.maximumCount),
            "Numbers and ranges of any carriers. Without them, all numbers that pin covers.")
        public let pin = Member("pin", optional: .pin, "The PIN for all numbers that have none in pins.")
        public let pins = Member("pins", optional: .list(.object(NumberPIN.self), limit: PortInRequest.maximumGroups))
        public let dueAt = Member("dueAt", optional: .time, "Defaults to the earliest date for each group.")
        public let simple = PortRequest().simple
        public let details = ServiceRecordDraft()
        public let accounts = Member(
            "accounts", optional: .list(.object(LosingAccount.self), limit: PortInRequest.maximumGroups),
            "The account number at each losing carrier. accountNumber goes only to the first one that has to approve.")
        public let numberDetails = Member(
            "numberDetails", optional: .list(.object(NumberDetails.self), limit: PortRecord.maximumCount),
            "The account and due date of some numbers, which override the request's. Each account and date is a group.")
        public let routing = Member.portRouting
        public let numberRouting = Member.numberRouting
        public let addCustomer = Member(
            "addCustomer", .boolean, default: false, "Add the customer that routing names, unless you have it.")
        public let customerReference = Member(
            "customerReference", optional: .text, "With addCustomer, your own account number for the customer.")
        public let remarks = PortSelection().remarks
        public let reference = Member("reference", optional: .line(atMost: referenceLength))
        public let dryRun = Member(
            "dryRun", .boolean, default: false, "Only say what would happen. The wrong PIN of an order still counts.")
        public let leaveOut = Member(
            "leaveOut", .boolean, default: false, "Omit numbers that are not portable, instead of placing nothing.")

        package static let referenceLength: Int = 64
        static let maximumGroups: Int = 100
    }

    public struct NumberPIN: RequestBody {
        public static let shape = Shape(Self())
        public let numbers = NumberRoutingDraft().numbers
        public let pin = Member("pin", .pin)
    }

    public struct NumberDetails: RequestBody {
        public static let shape = Shape(Self())
        public let numbers = NumberRoutingDraft().numbers
        public let details = ServiceRecordDraft()
        public let dueAt = Member(
            "dueAt", optional: .line(atMost: 40),
            "A time, in the numbers' zone unless it has an offset. A bare date takes the time of the request's dueAt, or 10 PM."
        )
    }

    public struct LosingAccount: RequestBody {
        public static let shape = Shape(Self())
        public let losing = Member("losing", .ocn)
        public let accountNumber = Member("accountNumber", .line(atMost: 40))
    }

    public struct PortInReport: ResponseBody {
        public static let shape = Shape(Self())
        public let gaining = Member("gaining", .ocn)
        public let groups = Member("groups", .list(.object(PortInGroup.self)))
        public let notPortable = Member("notPortable", .list(.object(PortOrderNumber.self)))
        public let newCustomer = Member("newCustomer", optional: .object(NewCustomer.self))
        public let warnings = Member.warnings
    }

    /// The numbers that have one losing carrier, country, PIN, account and date.
    public struct PortInGroup: ResponseBody {
        public static let shape = Shape(Self())
        public let losing = Member("losing", nullable: .ocn)
        public let company = Member("company", nullable: .text, "The losing carrier's name.")
        public let kind = Member("kind", .word(among: ["port", "order"]))
        public let state = Member("state", .text, "The state of the port or order, not-placed or refused.")
        public let order = Member("order", nullable: .text, "The ID of the order that was placed.")
        public let numbers = Member("numbers", .list(.number))
        public let hasPIN = Member("hasPIN", .boolean)
        public let accountNumber = Member("accountNumber", nullable: .text)
        public let name = ServiceRecord().name
        public let postalCode = ServiceRecord().postalCode
        public let dueAt = Member("dueAt", nullable: .time, "Null until the PIN of a single port has been tried.")
        public let dueAtLocal = Member.localTime("dueAtLocal")
        public let silence = Member("silence", nullableChoice: PortSilence.self)
        public let routingNumbers = Member("routingNumbers", .list(.number), "The LRNs that calls will go to.")
        public let routing = Member("routing", optional: .object(PlannedRouting.self))
        public let problem = Member("problem", optional: .object(PortObstacle.self), "Why the group was refused.")
    }
}
