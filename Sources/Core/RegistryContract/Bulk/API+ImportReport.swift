import Formats
import Numbering

extension API {
    /// What an import did or would do. Its counts are of the whole file, and each list has at most 20,000 items.
    public struct ImportReport: ResponseBody {
        public static let shape = Shape(Self())
        public let rows = Member("rows", .count)
        public let changed = Member("changed", .count)
        public let unchanged = Member("unchanged", .count)
        public let rejected = Member("rejected", .count)
        public let noHolder = Member("noHolder", .count, "The rows that had nothing to import.")
        public let unknown = Member("unknown", .count)
        public let unavailable = Member("unavailable", .count)
        public let totals = Member("totals", optional: .object(ImportTotals.self))
        public let unusedColumns = Member("unusedColumns", .list(.text))
        public let readings = Member(
            "readings", optional: .list(.object(RowReading.self)), "One example for each way in which rows were read.")
        public let standing = Member(
            "standing", optional: .list(.object(MigratedCount.self)), "Current or projected states after a migration."
        )
        public let overwrites = Member(
            "overwrites", optional: .list(.object(ImportOverwrite.self)),
            "In a dry run of a number import, the changed rows whose numbers the carrier already holds."
        )
        public let replaced = Member(
            "replaced", optional: .list(.object(ReplacedRecord.self)),
            "The values of blocks, area codes or carriers that the rows overwrite.")
        public let cleared = Member(
            "cleared", optional: .count, "In a number import, how many stored values were cleared, if any."
        )
        public let warnings = Member(
            "warnings", optional: .list(.text), "What the import ignored although it may matter."
        )
        public let notes = Member("notes", optional: .list(.text), "What else a person should know about the file.")
        public let newCustomers = Member(
            "newCustomers", optional: .list(.object(NewCustomer.self)), "The customers that a number import adds.")
        public let changedCustomers = Member(
            "changedCustomers", optional: .list(.object(ChangedCustomer.self)),
            "The stored customers that a number import changes.")
        public let released = Member(
            "released", optional: .list(.number),
            "The numbers that a number import releases, because their rows say so.")
        public let releasedBy = Member(
            "releasedBy", optional: .text, "To undo those releases, place a reclaim order with this filter.")
        public let alreadyDisconnected = Member(
            "alreadyDisconnected", optional: .count,
            "How many of the new numbers start aging, because their lines have ended.")
        public let withoutCustomer = Member(
            "withoutCustomer", optional: .count,
            "In a file with customers, how many of its numbers in service end up without one.")
        public let absent = Member(
            "absent", optional: .count,
            "In a job or a dry run, how many of your numbers in service the file lacks, up to 10,000. They stay in service."
        )
        public let problems = Member("problems", .list(.object(ImportProblem.self)))
        public let reasons = Member(
            "reasons", optional: .list(.object(ImportReason.self)), "The problems by kind, the most frequent first.")
        public let routes = Member(
            "routes", optional: .object(RouteCounts.self), "In a dry run, and if the rows change routes.")
    }

    /// The full lengths of a report's lists.
    public struct ImportTotals: ResponseBody {
        public static let shape = Shape(Self())
        public let overwritten = Member("overwritten", .count, "How many of the changed rows update a record.")
        public let released = Member("released", .count)
        public let newCustomers = Member("newCustomers", .count)
        public let changedCustomers = Member("changedCustomers", .count)
    }

    public struct RowReading: ResponseBody {
        public static let shape = Shape(Self())
        public let line = Member("line", .count)
        public let written = Member("written", .text, "The cells that say which number or block the row is about.")
        public let result = Member("result", .text)
    }

    public struct ImportReason: ResponseBody {
        public static let shape = Shape(Self())
        public let count = Member("count", .count)
        public let examples = Member("examples", .list(.object(ImportProblem.self)), "The first five rows.")
    }

    public struct ReplacedRecord: ResponseBody {
        public static let shape = Shape(Self())
        public let record = Member("record", .text)
        public let changes = Member("changes", .list(.object(OverwrittenField.self)))
    }

    public struct NewCustomer: ResponseBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let reference = Member("reference", nullable: .text)
    }

    public struct ChangedCustomer: ResponseBody {
        public static let shape = Shape(Self())
        public let old = Member("old", .object(CustomerDescription.self))
        public let new = Member("new", .object(CustomerDescription.self))
    }

    public struct CustomerDescription: ResponseBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let reference = Member("reference", nullable: .text)
        public let mail = Member("mail", nullable: .text)
    }

    /// What a row would change in a number that the carrier already holds.
    public struct ImportOverwrite: ResponseBody {
        public static let shape = Shape(Self())
        public let line = Member("line", .count)
        public let number = Member("number", .number)
        public let changes = Member("changes", .list(.object(OverwrittenField.self)))
    }

    public struct OverwrittenField: ResponseBody {
        public static let shape = Shape(Self())
        public let field = Member("field", .text)
        public let old = Member("old", nullable: .text)
        public let new = Member("new", nullable: .text)
        public let oldName = Member("oldName", optional: .text, "The name of the customer whose ID is `old`.")
        public let newName = Member("newName", optional: .text, "The name of the customer whose ID is `new`.")
    }

    /// How many of a migration's numbers one carrier has in one state.
    public struct MigratedCount: ResponseBody {
        public static let shape = Shape(Self())
        public let ocn = Member("ocn", nullable: .ocn)
        public let state = Member("state", .openChoice(NumberState.self))
        public let count = Member("count", .count)
        public let inFile = Member("inFile", optional: .count, "How many the file has.")
    }

    /// A row that was not imported. Each code can add members of its own, as in an error response.
    public struct ImportProblem: ResponseBody {
        public static let shape = Shape(Self())
        public let line = Member("line", .count)
        public let code = Member("code", .text, "An error code, malformed-row, duplicate-row or contested.")
        public let detail = Member("detail", .text)
        public let field = Member("field", optional: .text)
        public let value = Member("value", optional: .text)
        public let rule = Member("rule", optional: .text)
        public let remedy = Member(
            "remedy", optionalChoice: RowRemedy.self,
            "What lets the row pass as it is: allocating its number first, or the query parameter of this name.")
    }
}

extension Model<API.ImportProblem> {
    /// The reason with the value that it is about.
    package var sentence: String { self.detail + (self.value.map { "; it is '\($0)'" } ?? "") }
}
