import ArgumentParser
import RegistryClient
import RegistryContract

/// Filters for a carrier's number inventory.
struct HoldingsOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Filter by carrier. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("Include only numbers in this area code, such as 212.", valueName: "code"))
    var areaCode: String?

    @Option(help: ArgumentHelp("Include only numbers in this block, such as 212-555 or 212-555-1.", valueName: "block"))
    var block: String?

    @Option(help: ArgumentHelp("Include only numbers in this state, such as assigned or aging.", valueName: "state"))
    var state: String?

    @Option(help: ArgumentHelp("Include only numbers of this type, such as mobile.", valueName: "type"))
    var type: String?

    @Option(help: ArgumentHelp("Include only numbers with this carrier-assigned reference.", valueName: "id"))
    var reference: String?

    @Option(
        help: ArgumentHelp("Include only the numbers of the customer with this ID or reference.", valueName: "customer")
    )
    var customer: String?

    @Option(help: ArgumentHelp("Include only numbers that have exactly this tag.", valueName: "tag"))
    var tag: String?

    @Option(
        help: ArgumentHelp(
            "Search for a range, for digits in the phone number, or for the start of a word in the caller name, location or tags.",
            valueName: "text"
        )
    )
    var text: String?

    @OptionGroup var custom: CustomFilterOption

    @Flag(help: "Include only numbers in service whose calls have no route.")
    var noRoute = false

    var filters: Model<API.NumberFilters> {
        Model {
            $0[text: \.ocn] = ocn
            $0[text: \.areaCode] = areaCode
            $0[text: \.block] = block
            $0[text: \.state] = state
            $0[text: \.type] = type
            $0.reference = reference
            $0.customer = customer
            $0.tag = tag
            $0.text = text
            $0.custom = custom.text
            $0.route = noRoute ? .missing : nil
        }
    }
}

/// `e164 number list`.
struct NumberList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List a carrier's numbers.",
        discussion: """
            The list is read from a single node, so it may be slightly out of date.

            Examples:
              e164 number list --area-code 212 --state aging
              e164 number list --text 2125550100-0199
              e164 number list --tag fax --fields number,cnam,tags
            """
    )

    @OptionGroup(title: "Filters") var holdings: HoldingsOptions

    @Option(
        help: ArgumentHelp(
            "Show the data as it was at this time. A date without a time means the end of that day.",
            valueName: "time"
        )
    )
    var asOf: String?

    @Option(
        help: ArgumentHelp(
            "The comma-separated fields to show as columns. JSON output always has every field.",
            valueName: "names"
        )
    )
    var fields: String?

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let pages = client.v1.numbers.list.pages(limit: list.count(for: output)) {
                $0.filters = holdings.filters
                $0[text: \.asOf] = asOf
            }
            let columns = try await client.columns(named: fields) ?? NumberCommand.columns
            try await RecordPrinter("number", columns: columns, output).list(pages) { NumberTable.flattened($0.json) }
        }
    }
}
