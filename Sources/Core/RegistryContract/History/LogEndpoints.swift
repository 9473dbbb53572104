import Numbering

/// The endpoint for the log of who changed what.
public struct LogEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.LogQuery, API.Page<API.LogEntry>>(
        .get, "/v1/log", "List who changed what, newest first", media: ["text/csv"],
        scope: .needs(.listHoldings, .readHistory)
    )
}

extension API {
    public struct LogQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let author = Member("author", optional: .text, "A person's email address, or an API key's name or ID.")
        public let job = Member("job", optional: .text, "List each change of the job with this ID.")
        public let customer = Member(
            "customer", optional: .text, "A customer's ID, account number or name. This includes its former numbers.")
        public let record = Member(
            "record", optional: .text, "A number, customer ID, block, area code, OCN, email address or `key:ID`.")
        public let administrators = Member(
            "administrators", .boolean, default: false, "List only what system administrators changed.")
        public let ocn = Member.ocnFilter
        public let since = Member("since", optional: .time(orDay: .beginning), "The earliest time or day.")
        public let until = Member("until", optional: .time(orDay: .end), "The latest time or day.")
        public let format = Member.format
        public let page = PageQuery()
    }

    /// One change to a record. If it has a `count`, it is the first change of a job, and stands for all of them.
    public struct LogEntry: ResponseBody {
        public static let shape = Shape(Self())
        public let kind = Member("kind", .text, "Such as number, customer, block, ocn, apiKey, account or hook.")
        public let record = Member("record", .text)
        public let name = Member(
            "name", optional: .text, "The name of a customer, API key or account, or a new membership's summary.")
        public let change = Member("change", .object(HistoryVersion.self))
        public let job = Member("job", optional: .text, "The value of the filter `job` that lists the job's changes.")
        public let jobKind = Member("jobKind", optional: .text, "The `kind` of a job of yours.")
        public let file = Member("file", optional: .text, "The name of an import's file.")
        public let count = Member("count", optional: .count, "How many records the job changed.")
        public let isCountExact = Member("isCountExact", optional: .boolean, "False if it changed even more.")
    }
}

extension Model<API.LogEntry> {
    package static let columns: [String] = ["time", "author", "operation", "record", "name", "job", "file", "changes"]

    /// The entry as a row of a table with those columns.
    package var cells: [String] {
        let (change, job): (Model<API.HistoryVersion>, String?) = (self.change, self.job)
        let listed = change.changes.filter {
            !["id", "number", "gusi", "created_at", "sessionGeneration"].contains($0.field)
        }
        let total: String? = self.count.map { (self.isCountExact == false ? "over " : "") + "\($0) records" }
        return [
            change.time.description,
            change.initiator ?? change.actorName.map { "\($0) (\(change.actor))" } ?? change.actor,
            total == nil ? change[text: \.operation] ?? "" : self.jobKind ?? change[text: \.operation] ?? "",
            total ?? self.record, total == nil ? self.name ?? "" : "",
            job ?? "", self.file ?? "", total == nil ? listed.map(\.sentence).joined(separator: "; ") : "",
        ]
    }
}

extension Model<API.HistoryChange> {
    /// Such as "cnam: JANE DOE -> JOHN DOE".
    package var sentence: String {
        switch (self.old, self.new) {
        case (.some(let old), .some(let new)): "\(self.field): \(old) -> \(new)"
        case (nil, .some("changed")): "\(self.field) changed"
        case (nil, .some(let new)): "\(self.field): \(new)"
        case (.some(let old), nil): "\(self.field): \(old) -> nothing"
        case (nil, nil): self.field
        }
    }
}
