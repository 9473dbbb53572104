import Formats
import Numbering

extension API {
    /// How to read and apply a file. The routes that wait for their result each take a part of this.
    public struct ImportQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let kind = Member("kind", .choice(ImportKind.self), "What the file's rows are.")
        public let name = Member(
            "name", optional: .text(1...255), "The file's name. A migration notes it in the history of its numbers.")
        public let dryRun = Member("dryRun", .boolean, default: false, "Make a preview, which you can then confirm.")
        public let sheet = Member.sheet
        public let country = Member(
            "country", optional: .country, "The country that the file is from. Defaults to the home country.")
        public let columns = Member.columns
        public let statuses = Member.statuses
        public let lineTypes = Member.lineTypes
        public let forgetMapping = Member.forgetMapping
        public let ocn = MigrationQuery().ocn
        public let unknownColumns = Member(
            "unknownColumns", .choice(NumberImportQuery.UnknownColumns.self), default: .ignore,
            "How to handle harmless columns that are not number fields.")
        public let addCustomers = NumberImportQuery().addCustomers
        public let keepCustomers = NumberImportQuery().keepCustomers
        public let keepReachability = NumberImportQuery().keepReachability
        public let correctCustomer = NumberImportQuery().correctCustomer
        public let massChange = NumberImportQuery().massChange
        public let blankCells = NumberImportQuery().blankCells
        public let ported = MigrationQuery().ported
        public let layout = BlockImportQuery().layout
        public let moveInService = BlockImportQuery().moveInService
        public let unknownOCNs = Member(
            "unknownOCNs", .choice(BlockImportQuery.UnknownOCNs.self), default: .reject,
            "How to handle blocks whose holder is not in the registry.")
        public let rename = Member(
            "rename", optional: .text,
            "For blocks outside +1, comma-separated pairs of a known carrier and its new name, such as `Old Ltd=New Ltd`."
        )
        public let freeOmitted = Member(
            "freeOmitted", optional: .text,
            "For blocks outside +1, comma-separated prefixes such as `44-7`, whose blocks are freed if the file lacks them."
        )
        public let replace = Member(
            "replace", optional: .boolean, "Overwrite the area codes or carriers that differ from their rows.")
    }

    public struct BlockImportQuery: RequestQuery {
        @nonexhaustive(warn)
        public enum UnknownOCNs: String, CaseIterable, Sendable {
            /// Add the carrier, with the name that its row gives.
            case add
            case reject
        }

        public static let shape = Shape(Self())
        public let dryRun = Member("dryRun", optional: .boolean, "Report the results without writing anything.")
        public let sheet = Member.sheet
        public let country = Member(
            "country", optional: .country, "The country whose plan describes the list, such as GB. Omit it under +1.")
        public let layout = Member(
            "layout", optional: .integer(1...100), "Which of the plan's layouts the list has, if several fit.")
        public let columns = Member.columns
        public let forgetMapping = Member.forgetMapping
        public let moveInService = Member(
            "moveInService", optional: .boolean,
            "Let a block change hands although its holder has numbers in service there.")
        public let unknownOCNs = Member(
            "unknownOCNs", .choice(UnknownOCNs.self), default: .add,
            "How to handle rows whose OCN is not in the registry."
        )
    }

    public struct NumberImportQuery: RequestQuery {
        @nonexhaustive(warn)
        public enum UnknownColumns: String, CaseIterable, Sendable {
            case reject, ignore
        }

        @nonexhaustive(warn)
        public enum BlankCells: String, CaseIterable, Sendable {
            case clear, keep
        }

        public static let shape = Shape(Self())
        public let sheet = Member.sheet
        public let country = Member.importCountry
        public let unknownColumns = Member(
            "unknownColumns", .choice(UnknownColumns.self), default: .reject,
            "How to handle columns that are not number fields."
        )
        public let addCustomers = Member(
            "addCustomers", optional: .boolean,
            "Read the columns customer_name, customer_reference and customer_email, add the customers that you lack, and update the others."
        )
        public let keepCustomers = Member(
            "keepCustomers", optional: .boolean,
            "With addCustomers, leave the names and contacts of stored customers as they are.")
        public let keepReachability = Member(
            "keepReachability", optional: .boolean, "Keep the SIP addresses of a number that moves to another customer."
        )
        public let correctCustomer = Member(
            "correctCustomer", optional: .boolean, "A change of customer corrects the record, and is no disconnection.")
        public let massChange = Member(
            "massChange", optional: .boolean,
            "Expect over a fifth of the rows, and over 20, to release their numbers or move them to other customers.")
        public let blankCells = Member(
            "blankCells", .choice(BlankCells.self), default: .clear,
            "Whether a blank cell clears the number's stored value or keeps it."
        )
        public let columns = Member.columns
        public let forgetMapping = Member.forgetMapping
        public let statuses = Member.statuses
        public let lineTypes = Member.lineTypes
        public let dryRun = DryRunQuery().dryRun
    }

    public struct MigrationQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let sheet = Member.sheet
        public let country = Member.importCountry
        public let ocn = Member("ocn", optional: .ocn, "The default carrier for rows without one.")
        public let ported = Member(
            "ported", optional: .boolean, "Whether numbers count as ported unless their row says otherwise.")
        public let source = Member(
            "source", optional: .text.stating("minLength", 1),
            "The source's name, such as a file name. Number history keeps 100 characters of it."
        )
        public let columns = Member.columns
        public let forgetMapping = Member.forgetMapping
        public let statuses = Member.statuses
        public let lineTypes = Member.lineTypes
        public let dryRun = DryRunQuery().dryRun
    }
}

extension Member where Value == String? {
    fileprivate static let sheet = Member(
        "sheet", optional: .text, "The sheet to read, if the body is a workbook with several lists."
    )
    fileprivate static let columns = Member(
        "columns", optional: .text,
        "Comma-separated pairs that map the file's columns to fields, such as `Usage=state,Region=ignore`."
    )
    fileprivate static let statuses = Member(
        "statuses", optional: .text,
        "Comma-separated pairs that map the file's status values to states, such as `Parked=reserved`."
    )
    fileprivate static let lineTypes = Member(
        "lineTypes", optional: .text,
        "Comma-separated pairs that map the file's line types to the registry's, such as `Centrex=landline,Other=none`."
    )
}

extension Member where Value == Bool? {
    fileprivate static let forgetMapping = Member(
        "forgetMapping", optional: .boolean, "Don't use the mapping that was kept for files with these headings.")
}
