import ArgumentParser
import RegistryClient
import RegistryContract

/// Search criteria for available numbers.
struct SearchOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Search in this country, such as GB. [default: the home country]", valueName: "code"))
    var country: String?

    @Option(help: ArgumentHelp("Select numbers in this area code, such as 212 or 44-20.", valueName: "code"))
    var areaCode: String?

    @Option(help: ArgumentHelp("Select numbers in this block, such as 212-555 or 212-555-1.", valueName: "block"))
    var block: String?

    @Option(
        help: ArgumentHelp(
            "Select numbers near this latitude and longitude, such as 40.71,-74.01.",
            valueName: "lat,lon"
        )
    )
    var near: String?

    @Option(help: ArgumentHelp("Select numbers in or near this ZIP or postal code.", valueName: "code"))
    var zip: String?

    @Option(help: ArgumentHelp("Select numbers in this state, or in or near this town.", valueName: "name"))
    var place: String?

    @Option(
        help: ArgumentHelp(
            "Select numbers in this rate center, such as BELLEVUE or \"BELLEVUE, WA\".",
            valueName: "name"
        )
    )
    var rateCenter: String?

    @Option(
        help: ArgumentHelp(
            "Select numbers that contain these digits or keypad letters. The wildcards X, ? and * match any digit.",
            valueName: "text"
        )
    )
    var contains: String?

    @Option(
        help: ArgumentHelp(
            "Select numbers whose digits after the area code start with this pattern, such as 55 or NX5XXXX.",
            valueName: "text"
        )
    )
    var startsWith: String?

    @Option(help: ArgumentHelp("Select numbers that end with these digits or keypad letters.", valueName: "text"))
    var endsWith: String?

    var filters: Model<API.SearchFilters> {
        Model {
            $0.country = country
            $0[text: \.areaCode] = areaCode
            $0[text: \.block] = block
            $0.near = near
            $0.zip = zip
            $0.place = place
            $0.rateCenter = rateCenter
            $0.contains = contains
            $0.startsWith = startsWith
            $0.endsWith = endsWith
        }
    }

    /// Refuses `--country` next to given numbers, which would still be read in the home country.
    func requireNoCountry() throws {
        guard country == nil else {
            throw ValidationError(
                "--country applies only to a search. Write the numbers with + and their country code."
            )
        }
    }

    /// The selection of an order for `count` numbers that match.
    func matching(_ count: Int, isConsecutive: Bool) -> Model<API.OrderSearch> {
        Model {
            $0.count = count
            $0.filters = filters
            if isConsecutive { $0.consecutive = true }
        }
    }
}

/// `e164 number find`.
struct NumberFind: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "find",
        abstract: "Search for available numbers.",
        discussion: """
            If you use an API key, the command finds the numbers that your carrier can allocate, including numbers in \
            your carrier's own blocks. Filters can be combined. A ZIP code or town on its own finds numbers in its \
            area codes first, and then in the nearest others.

            Examples:
              e164 number find --area-code 212 --limit 5
              e164 number find --area-code 212 --consecutive 10
              e164 number find --near 40.71,-74.01 --ends-with CAFE
              e164 number find --place "Beverly Hills" --area-code 424
            """
    )

    @OptionGroup(title: "Search") var search: SearchOptions

    @Option(
        help: ArgumentHelp(
            "Find numbers that this carrier can allocate. Defaults to the API key's carrier.",
            valueName: "ocn"
        )
    )
    var ocn: String?

    @Option(help: "The maximum number of results.")
    var limit = 20

    @Option(help: ArgumentHelp("Find the first run of this many consecutive numbers.", valueName: "count"))
    var consecutive: Int?

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    /// A CSV file stays a plain list of numbers, which other commands and scripts read.
    private var columns: [String] {
        output.format == .csv ? ["number"] : ["number", "spelling", "place", "rateCentre"]
    }

    func validate() throws {
        guard (1...100_000).contains(limit) else { throw ValidationError("--limit must be from 1 to 100000") }
        guard (1...1_000).contains(consecutive ?? 1) else {
            throw ValidationError("--consecutive must be from 1 to 1000")
        }
    }

    func run() async throws {
        try await client.run { client in
            let pages = client.v1.search.available.pages(limit: consecutive ?? limit) {
                $0.filters = search.filters
                $0[text: \.ocn] = ocn
                $0.consecutive = consecutive
            }
            let printer = RecordPrinter("number", columns: columns, output)
            guard consecutive != nil else { return try await printer.list(pages) }
            // One run is the whole answer, so don't suggest a higher limit.
            try await printer.list { body in
                for try await page in pages { try body(page.items.map(\.json)) }
            }
        }
    }
}
