import ArgumentParser
import Formats
import Numbering
import RegistryClient
import RegistryContract

/// `e164 merger`.
struct MergerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "merger",
        abstract: "Move one carrier's records to another (SPID migration).",
        discussion: """
            A merger moves blocks, numbers in every state, customers and pending ports. Routes and references don't \
            change. If the node that runs a merger fails, another node finishes it.
            """,
        subcommands: [MergerStart.self, MergerShow.self, MergerList.self, MergerStop.self]
    )
}

/// `e164 merger start`.
struct MergerStart: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start",
        abstract: "Move all or part of a carrier to another carrier, and follow the progress.",
        discussion: """
            The command shows the counts and conflicts, and asks before it starts. It is safe to repeat a merger, which \
            moves whatever the old carrier has gained since.
            Examples:
              e164 merger start --from 9104 --to 073H --dry-run
              e164 merger start --from 9104 --to 073H --block 212-736 --block 212-737-4
            """
    )

    @Option(help: ArgumentHelp("The carrier that gives up the records.", valueName: "ocn"))
    var from: String

    @Option(help: ArgumentHelp("The carrier that receives them.", valueName: "ocn"))
    var to: String

    @Option(
        name: .customLong("block"),
        help: ArgumentHelp(
            "Move only what lies in this CO code or thousands-block. Can be repeated.",
            valueName: "block"
        )
    )
    var blocks: [String] = []

    @Flag(help: "Return as soon as the merger has started.")
    var noWait = false

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run { client in
            let start = client.v1.mergers.start
            let printer = MergerPrinter(output: write.output)
            if !confirmation.yes, !write.dryRun.isOn {
                let plan = try await start.adjusted { $0.askForDryRun() }(fill)
                for line in MergerPrinter.lines(plan) { Terminal.say(line) }
                RecordPrinter.warn(plan.json)
                try Self.refuseIfBlocked(plan)
                try confirmation.ask("Move these records from \(plan.from) to \(plan.to)?")
            }
            let merger = try await start(id: write.request.id, fill)
            if let id = merger.id, !write.output.quiet {
                Terminal.say(
                    "Merger \(id) has started." + (noWait ? "" : " It continues if you interrupt this command.")
                )
            }
            guard let id = merger.id, !noWait else {
                printer.show(merger)
                return try Self.refuseIfBlocked(merger)
            }
            RecordPrinter.warn(merger.json)
            try await printer.follow(id, client)
        }
    }

    private func fill(_ body: inout Model<API.MergerRequest>) {
        body[text: \.from] = from
        body[text: \.to] = to
        if !blocks.isEmpty { body[json: \.blocks] = .array(blocks.map { .string($0) }) }
    }

    private static func refuseIfBlocked(_ plan: Model<API.Merger>) throws {
        guard plan.conflicts.contains(where: \.blocking) else { return }
        throw ExitStatus.refused.error("The merger cannot start until the blocking conflicts are resolved.")
    }
}

/// `e164 merger show`.
struct MergerShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a merger's progress and conflicts.",
        example: "e164 merger show 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10 --wait"
    )

    @Argument(help: "The merger's ID.")
    var id: String

    @Flag(help: "Follow the merger until it has ended.")
    var wait = false

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let printer = MergerPrinter(output: output)
            if wait { return try await printer.follow(id, client) }
            printer.show(try await client.v1.mergers.show(id))
        }
    }
}

/// `e164 merger stop`.
struct MergerStop: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop",
        abstract: "Stop a running merger.",
        discussion: """
            What has moved stays moved. To move the rest, start the same merger again.
            Example:
              e164 merger stop 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10
            """
    )

    @Argument(help: "The merger's ID.")
    var id: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            MergerPrinter(output: output).show(try await client.v1.mergers.stop(id))
            if !output.quiet { Terminal.say("One more batch may still move. Final counts: e164 merger show \(id)") }
        }
    }
}

/// `e164 merger list`.
struct MergerList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List mergers, newest first.",
        example: "e164 merger list"
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        try await list.run(
            \.mergers.list,
            id: "id",
            columns: ["id", "state", "from", "to", "numbers", "startedAt"],
            flattening: { $0.json.setting("numbers", .number("\($0.moved.numbers)")) }
        )
    }
}
