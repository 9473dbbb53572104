import Formats
import Numbering

extension API {
    /// One entry of the change feed: the latest version of a record.
    public struct Change: ResponseBody {
        @nonexhaustive(warn)
        public enum Kind: String, CaseIterable, Sendable {
            case number, block, areaCode, ocn, apiKey, account, session
        }

        public static let shape = Shape(Self())
        public let kind = Member("kind", .openChoice(Kind.self))
        public let key = Member("key", .text)
        public let version = Member("version", .version)
        public let cursor = Member("cursor", .text, "Pass as `after` to resume after this change.")
        public let time = Member("time", .time)
        public let operation = Member("operation", .openChoice(Numbering.Operation.self))
        public let node = Member("node", .count)
        public let actor = Member("actor", optional: .text, "Who made the change, if you may see that.")
        public let role = Member("role", nullableChoice: Role.self)
        public let requestID = Member("requestId", optional: .text)
        public let record = Member("record", .object(ChangedRecord.self), "The record, whose schema depends on `kind`.")
    }

    /// The record of a change. Every variant is `nil` for a kind of record that only a newer node knows.
    public struct ChangedRecord: ResponseBody {
        public static let shape = Shape(Self())
        public let apiKey = Variant(APIKey.self)
        public let account = Variant(Account.self)
        public let session = Variant(AccountSession.self)
        public let carrier = Variant(Carrier.self)
        public let areaCode = Variant(AreaCodeDetails.self)
        public let block = Variant(Block.self)
        public let number = Variant(Number.self)
    }

    public struct ChangePage: ResponseBody {
        public static let shape = Shape(Self())
        public let items = Member("items", .list(.object(Change.self)))
        public let next = Member("next", .text, "The cursor to continue from, which works on any node.")
        public let hasMore = Member("hasMore", .boolean, "Whether more changes are available now.")
        public let restarted = Member(
            "restarted", .boolean, "Whether the node could not resume from the cursor and started from the beginning."
        )
        public let restored = Member.restored
        public let cluster = Member.cluster
        public let isCurrent = Member(
            "isCurrent", optional: .boolean,
            "False if the node is cut off, catching up or unable to store changes, so that other nodes may have more."
        )
        public let asOf = Member.asOf
    }

    public struct ChangeQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let after = Member(
            "after", optional: .text.stating("minLength", 1),
            "The `next` value of a previous page from any node, or latest. Omit it to get all records."
        )
        public let kind = Member("kind", optional: .choice(Change.Kind.self), "Only changes of this kind.")
        public let wantsStaleEvent = Member(
            "staleEvent", .boolean, default: false,
            "Whether a stream that ends on a stale node sends the event `stale`."
        )
        public let limit = Member.limit()
    }

    /// The data of one server-sent event of the change feed.
    public struct StreamEvent: ResponseBody {
        public static let shape = Shape(Self())
        public let change = Variant(Change.self)
        public let restart = Variant(FeedRestart.self)
    }

    /// The data of the events `restart` and `stale`.
    public struct FeedRestart: ResponseBody {
        public static let shape = Shape(Self())
        public let restored = Member.restored
        public let cluster = Member.cluster
        public let asOf = Member.asOf
    }

    public struct SnapshotQuery: RequestQuery {
        @nonexhaustive(warn)
        public enum Format: String, CaseIterable, Sendable {
            case ndjson, npac
        }

        public static let shape = Shape(Self())
        public let format = Member(
            "format", .choice(Format.self), default: .ndjson,
            "JSON Lines, as in the change feed, or an NPAC file of the numbers that do not route by their block."
        )
    }

    /// One line of a snapshot in the JSON Lines format.
    public struct SnapshotLine: ResponseBody {
        public static let shape = Shape(Self())
        public let change = Variant(Change.self)
        public let header = Variant(SnapshotHeader.self)
    }

    /// The first line of a snapshot.
    public struct SnapshotHeader: ResponseBody {
        public static let shape = Shape(Self())
        public let cursor = Member("cursor", .text, "The change feed's cursor to continue from.")
        public let cluster = Member.cluster
        public let asOf = Member.asOf
    }
}

extension Member where Value == Bool {
    fileprivate static let restored = Member(
        "restored", .boolean, default: false,
        "Whether the cursor is from before a restore. If so, discard all records that you have, and their versions."
    )
}
