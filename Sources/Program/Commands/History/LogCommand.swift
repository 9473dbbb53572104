import ArgumentParser
import Formats
import Numbering
import RegistryClient
import RegistryContract

/// `e164 log`.
struct LogCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "log",
        abstract: "List who changed what, newest first.",
        discussion: """
            An order or an import is one line. To list its changes, pass its ID to --job.

            Examples:
              e164 log --author joe@carrier-a.example --since 2026-01-05
              e164 log --job billing-2026-01 --format csv
            """
    )

    @Option(help: ArgumentHelp("A person's email address, or an API key's name or ID.", valueName: "author"))
    var author: String?

    @Option(help: ArgumentHelp("List each change of this order or import.", valueName: "id"))
    var job: String?

    @Option(help: ArgumentHelp("A customer's ID, account number or name.", valueName: "customer"))
    var customer: String?

    @Option(
        help: ArgumentHelp(
            "A number, customer ID, block, area code, OCN, email address or key:ID.",
            valueName: "record"
        )
    )
    var record: String?

    @Flag(help: "List only what system administrators changed.")
    var administrators: Bool = false

    @Option(help: ArgumentHelp("Filter by carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("The earliest time, or day in UTC.", valueName: "time"))
    var since: String?

    @Option(help: ArgumentHelp("The latest time, or day in UTC.", valueName: "time"))
    var until: String?

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        let columns: [String] = Model<API.LogEntry>.columns
        try await list.run(\.log.list, id: "record", columns: columns) {
            ($0.author, $0.job, $0.customer, $0.record) = (author, job, customer, record)
            ($0[text: \.ocn], $0[text: \.since], $0[text: \.until]) = (ocn, since, until)
            $0.administrators = administrators
        } flattening: { entry in
            .object(zip(columns, entry.cells).map { .init($0, .string($1)) })
        }
    }
}
