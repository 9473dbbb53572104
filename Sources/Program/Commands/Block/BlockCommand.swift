import ArgumentParser
import RegistryClient

/// `e164 block`.
struct BlockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "block",
        abstract: "Manage the CO codes and thousands-blocks that carriers hold.",
        subcommands: [
            BlockList.self, BlockShow.self, BlockRequest.self, BlockRefuse.self, BlockGrant.self, BlockTransfer.self,
            BlockDonate.self, BlockReclaim.self,
            BlockUpdate.self, BlockHistory.self, BlockImportCommand.self,
        ]
    )

    static let columns = [
        "block", "ocn", "companyType", "status", "version", "updatedAt", "routingNumber", "rateCentre",
    ]

    /// Asks for confirmation, removes a block from its holder, and prints the result.
    static func move(
        _ block: String,
        _ move: BlockMove,
        _ confirmation: Confirmation,
        _ options: ChangeOptions
    ) async throws {
        try confirmation.ask("Remove block \(block) from its current holder?", unless: options.rehearsal)
        let printer = RecordPrinter("block", columns: columns, options.output)
        try await options.run("/v1/blocks", block, show: printer) { client in
            try await client.moveBlock(block, move, version: options.ifVersion, id: options.request.id)
        }
    }
}

/// `e164 block list`.
struct BlockList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List blocks.",
        discussion: """
            Example:
              e164 block list --ocn 9104 --area-code 212
            """
    )

    @Option(help: ArgumentHelp("Filter by carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("Filter by area code.", valueName: "code"))
    var areaCode: String?

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            try await RecordPrinter("block", columns: BlockCommand.columns, output).list { body in
                try await client.pages(
                    "/v1/blocks",
                    [("ocn", ocn), ("areaCode", areaCode)],
                    limit: list.count,
                    body
                )
            }
        }
    }
}

/// `e164 block show`.
struct BlockShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a block and its holder.",
        discussion: """
            Example:
              e164 block show 1212736-1
            """
    )

    @Argument(help: "A CO code such as 1212736, or a thousands-block such as 1212736-1.")
    var block: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let record = try await client.block(block)
            RecordPrinter("block", columns: BlockCommand.columns, output).show(record)
        }
    }
}
