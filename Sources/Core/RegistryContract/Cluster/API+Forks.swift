import Formats
import Numbering

extension API {
    /// A record with several values that may each have been acknowledged, because a node voted after it had lost data.
    public struct Fork: ResponseBody {
        public static let shape = Shape(Self())
        public let record = Member("record", .text, "The record's name, such as +12125550123 or OCN 9104.")
        public let values = Member("values", .list(.object(ForkValue.self)))
    }

    public struct ForkValue: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let isCurrent = Member(
            "isCurrent", .boolean, "Whether reads and routes use this value until the fork is resolved."
        )
        public let version = Member("version", .version)
        public let time = Member("time", nullable: .time)
        public let operation = Member("operation", nullableChoice: Numbering.Operation.self)
        public let actor = Member("actor", nullable: .text)
        public let fields = Member("fields", .list(.object(ForkField.self)), "The fields in which the values differ.")
    }

    public struct ForkField: ResponseBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let value = Member("value", nullable: .text, "`hidden` if you may not see the value.")
    }

    public struct ForkChoice: RequestBody {
        public static let shape = Shape(Self())
        public let keep = Member("keep", .text(1...64), "The ID of the value to keep.")
    }

    public struct ForkResolution: ResponseBody {
        public static let shape = Shape(Self())
        public let version = Member("version", .version, "The record's new version, which has the value that was kept.")
        public let warnings = Member.warnings
    }
}
