import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 block`.
struct BlockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "block",
        abstract: "Manage the blocks of numbers that carriers hold.",
        subcommands: [
            BlockList.self, BlockShow.self, BlockRequestCommand.self, BlockRequestAdd.self,
            BlockGrant.self,
            BlockTransfer.self,
            BlockDonate.self, BlockReclaim.self, BlockUpdate.self, BlockHistory.self, BlockImportCommand.self,
        ]
    )

    static let columns = [
        "block", "ocn", "companyType", "status", "version", "updatedAt", "routingNumber", "rateCentre",
    ]

    static let help: ArgumentHelp =
        "A CO code such as 212-736, a thousands-block such as 212-736-1, or a range such as +442079460xxx."

    /// Asks for confirmation, removes a block from its holder, and prints the result.
    static func move<Input>(
        _ block: String,
        _ endpoint: KeyPath<API, Endpoint<String, Input, API.Block>>,
        _ options: ChangeOptions,
        _ fill: (inout Model<Input>) -> Void = { _ in }
    ) async throws {
        let question = "Remove block \(block) from its current holder?"
        let printer = RecordPrinter("block", columns: columns, options.output)
        try await options.change(endpoint, block, polling: \.blocks.show, printer, asking: question, fill)
    }
}

/// `e164 block list`.
struct BlockList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List blocks.",
        example: "e164 block list --ocn 9104 --area-code 212"
    )

    @Option(help: ArgumentHelp("Filter by carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("Filter by area code.", valueName: "code"))
    var areaCode: String?

    @Option(help: ArgumentHelp("Filter by country, such as GB.", valueName: "code"))
    var country: String?

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        try await list.run(\.blocks.list, id: "block", columns: BlockCommand.columns + ["availability", "company"]) {
            $0[text: \.ocn] = ocn
            $0.country = country
            $0[text: \.areaCode] = areaCode
        }
    }
}

/// `e164 block show`.
struct BlockShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a block and its holder.",
        example: "e164 block show 212-736-1"
    )

    @Argument(help: BlockCommand.help)
    var block: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.blocks.show, block, id: "block") }
}
