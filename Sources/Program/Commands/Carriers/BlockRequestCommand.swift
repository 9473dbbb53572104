import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 block requests`.
struct BlockRequestCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "requests",
        abstract: "View and answer requests for blocks.",
        discussion: "To make a request, use `e164 block request`. To grant one, use `e164 block grant --request`.",
        subcommands: [BlockRequestList.self, BlockRequestShow.self, BlockRequestCancel.self, BlockRequestReject.self]
    )

    static let columns = ["id", "state", "ocn", "areaCode", "place", "purpose", "block", "reason", "createdAt"]
}

/// `e164 block request`.
struct BlockRequestAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "request",
        abstract: "Request a block from the registry.",
        discussion: """
            A system administrator reviews your carrier's number utilization, then grants or rejects the request.

            Example:
              e164 block request --area-code 425 --near BELLEVUE --for "800 lines for a hospital in May"
            """
    )

    @Option(help: ArgumentHelp("The area code that you need a block in.", valueName: "code"))
    var areaCode: String

    @Option(name: .customLong("for"), help: ArgumentHelp("Why you need the block.", valueName: "text"))
    var purpose: String

    @Option(help: ArgumentHelp("The preferred rate center or town.", valueName: "name"))
    var near: String?

    @Flag(help: "Request a full CO code (10,000 numbers) instead of a thousands-block.")
    var coCode = false

    @Option(help: ArgumentHelp("The requesting carrier. Defaults to your own carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let created = try await client.v1.blockRequests.create(id: request.id) {
                $0[text: \.areaCode] = areaCode
                $0[text: \.purpose] = purpose
                $0.place = near
                $0.wholeCode = coCode
                $0[text: \.ocn] = ocn
            }
            RecordPrinter("id", columns: BlockRequestCommand.columns, output).show(created)
        }
    }
}

/// `e164 block requests list`.
struct BlockRequestList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List block requests, newest first.",
        example: "e164 block requests list"
    )

    @Option(help: ArgumentHelp("Filter by carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        try await list.run(\.blockRequests.list, id: "id", columns: BlockRequestCommand.columns) {
            $0[text: \.ocn] = ocn
        }
    }
}

/// `e164 block requests show`.
struct BlockRequestShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a block request and the requesting carrier's number utilization.",
        example: "e164 block requests show 7K4M2XQD1A"
    )

    @Argument(help: "The block request's ID.")
    var id: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.blockRequests.show, id, id: "id") }
}

/// `e164 block requests cancel`.
struct BlockRequestCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel your carrier's block request.",
        example: "e164 block requests cancel 7K4M2XQD1A"
    )

    @Argument(help: "The block request's ID.")
    var id: String

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let record = try await client.v1.blockRequests.withdraw(id, id: request.id)
            RecordPrinter("id", columns: BlockRequestCommand.columns, output).show(record)
        }
    }
}

/// `e164 block requests reject`.
struct BlockRequestReject: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reject",
        abstract: "Reject a carrier's block request.",
        discussion: """
            Example:
              e164 block requests reject 7K4M2XQD1A --reason "Half of your numbers there are free."
            """
    )

    @Argument(help: "The block request's ID.")
    var id: String

    @Option(help: ArgumentHelp("The reason for the rejection, which the carrier will see.", valueName: "text"))
    var reason: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await options.run { client in
            let refused = try await client.v1.blockRequests.refuse(
                id,
                version: options.ifVersion,
                id: options.request.id
            ) {
                $0.reason = reason
            }
            RecordPrinter("id", columns: BlockRequestCommand.columns, options.output).show(refused)
        }
    }
}
