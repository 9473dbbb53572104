import Numbering

extension API {
    public struct Customer: ResponseBody {
        public static let shape = Shape(Self())
        /// The maximum count of a customer's numbers that one request can cover.
        public static let numbersPerRequest = 20_000
        public let id = Member("id", .text)
        public let ocn = Member("ocn", .ocn)
        public let name = Member("name", .text)
        public let reference = Member("reference", nullable: .text)
        public let contact = Member("contact", nullable: .object(CustomerContact.self))
        public let version = Member("version", .version)
        public let updatedAt = Member("updatedAt", .time)
        public let warnings = Member.warnings
    }

    public struct CustomerContact: ResponseBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let mail = Member("mail", .text)
        public let telephone = Member("telephone", nullable: .number)
    }

    public struct CustomerQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let text = Member("q", optional: .text, "Search for this text in names and references.")
        public let cursor = Member.cursor(parse: { CustomerID($0) })
        public let limit = Member.limit()
    }

    public struct CustomerDraft: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let details = CustomerDetails()
    }

    public struct CustomerChange: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", optional: .text)
        public let details = CustomerDetails()
    }

    /// The members of a customer that can be cleared.
    public struct CustomerDetails: RequestBody {
        public static let shape = Shape(Self())
        public let reference = Member("reference", clearable: .text)
        public let contact = Member("contact", clearable: .object(CustomerContactDraft.self))
    }

    public struct CustomerContactDraft: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let mail = Member("mail", optional: .text)
        public let telephone = Member("telephone", optional: .text)
    }

    public struct CustomerPINRequest: RequestBody {
        public static let shape = Shape(Self())
        public let numbers = Member(
            "numbers", optional: .list(.text, limit: Customer.numbersPerRequest),
            "Defaults to all of the customer's numbers."
        )
    }

    public struct CustomerPIN: ResponseBody {
        public static let shape = Shape(Self())
        public let pin = Member("pin", nullable: .text, "Shown only once.")
        public let kind = Member("kind", .openChoice(PortingPIN.Kind.self))
        public let expiresAt = Member("expires_at", .time)
        public let counts = Member("counts", .object(CustomerCounts.self))
        public let without = Member(
            "without", .list(.object(OrderResult.self)), "Numbers that did not get the PIN, with reasons."
        )
    }

    /// A customer's numbers by outcome.
    public struct CustomerCounts: ResponseBody {
        public static let shape = Shape(Self())
        public let done = Member("done", .count)
        public let rejected = Member("rejected", .count)
        public let unknown = Member("unknown", .count)
        public let unavailable = Member("unavailable", optional: .count, "For a PIN, these numbers count as unknown.")
    }

    public struct CustomerPorts: ResponseBody {
        public static let shape = Shape(Self())
        public let items = Member("items", .list(.object(CustomerPort.self)))
        public let numberCount = Member("numberCount", .count)
        public let lockedCount = Member("lockedCount", .count)
        public let isComplete = Member(
            "isComplete", .boolean, "False if only the first \(Customer.numbersPerRequest) numbers were examined."
        )
    }

    /// The customer's numbers in one port order, or its single ports to one carrier.
    public struct CustomerPort: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let gaining = Member("gaining", .ocn)
        public let company = Member("company", nullable: .text)
        public let count = Member("count", .count)
        public let approvedCount = Member("approvedCount", .count)
        public let dueAt = Member("dueAt", .time)
        public let canStop = Member("canStop", .boolean, "False from a minute before an order's due date.")
        public let numbers = Member("numbers", .list(.number))
    }

    public struct CustomerPortStop: RequestBody {
        public static let shape = Shape(Self())
        public let port = Member("port", optional: .text, "The ID of a pending port. Omit it to stop all.")
    }

    public struct CustomerActionReport: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text, "The request's idempotency key.")
        public let counts = Member("counts", .object(CustomerCounts.self))
        public let failures = Member(
            "failures", .list(.object(OrderResult.self)), "The numbers that did not succeed, with reasons."
        )
    }
}
