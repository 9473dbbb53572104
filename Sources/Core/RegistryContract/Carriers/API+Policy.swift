import Formats

extension API {
    /// The rules that every node applies.
    public struct Policy: ResponseBody {
        public static let shape = Shape(Self())
        public let settings = Member("settings", .list(.object(PolicyValue.self)))
        /// The client of 0.6.0 refuses a response without this member.
        package let differences = Member(
            "differences", .list(.object(Unparsed.self)).stating("deprecated", true), "Always empty.")
        public let version = Member("version", .version, "0 until this node has received the first version.")
        public let updatedAt = Member("updatedAt", nullable: .time)
    }

    public struct PolicyValue: ResponseBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let value = Member("value", .text)
        public let defaultValue = Member("default", .text)
        public let meaning = Member("meaning", .text)
    }

    public struct PolicyChange: RequestBody {
        public static let shape = Shape(Self())
        public let settings = Member(
            "settings", .map(.text),
            "The new values as strings, by setting name. The value `default` restores a setting's default."
        )
    }
}
