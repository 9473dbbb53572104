import ArgumentParser
import Formats
import Numbering
import RegistryClient
import RegistryContract

/// `e164 country`.
struct CountryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "country",
        abstract: "Manage numbering plans, which hold the rules of each country.",
        subcommands: [CountryList.self, CountryShow.self, CountryAdd.self, CountryUpdate.self, CountryHistory.self]
    )

    static let columns = ["country", "code", "name", "isHome", "version", "updatedAt"]
    static let help: ArgumentHelp = "The country, such as GB or 44."
}

/// `e164 country list`.
struct CountryList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the countries that have a numbering plan.",
        example: "e164 country list"
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws { try await list.run(\.countries.list, id: "country", columns: CountryCommand.columns) }
}

/// `e164 country show`.
struct CountryShow: AsyncParsableCommand {
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case yaml, json
    }

    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a country's numbering plan, as a file that you can edit.",
        example: "e164 country show GB --format yaml > gb.yaml"
    )

    @Argument(help: CountryCommand.help)
    var country: String

    @Option(help: "The output format: yaml or json.")
    var format = Format.yaml

    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let found = try await client.v1.countries.show(country)
            guard format == .yaml else { return StandardOutput.write(line: found.json.prettyText) }
            StandardOutput.write(Array(try PlanFile.text(of: found.plan).utf8))
        }
    }
}

/// `e164 country history`.
struct CountryHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show who changed a country's numbering plan, and when.",
        example: "e164 country history GB"
    )

    @Argument(help: CountryCommand.help)
    var country: String

    @OptionGroup var table: TableHistoryOptions

    func run() async throws { try await table.run(\.countries.history, country) }
}
