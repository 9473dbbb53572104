import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 order show`.
struct OrderShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show the progress or results of a large order or an import.",
        discussion: """
            Examples:
              e164 order show 7f0c2a31
              e164 order show 7f0c2a31 --results --format csv
              e164 order show 7f0c2a31 --follow
            """
    )

    @Argument(help: "The order's ID, which is the request ID that the order was placed with.")
    var id: String

    @Flag(help: "Print the result for each number.")
    var results = false

    @Flag(help: "Show progress until the order finishes.")
    var follow = false

    @Option(help: ArgumentHelp("Write an import's rejected rows to this file.", valueName: "file"))
    var rejects: String?

    @Option(help: ArgumentHelp("Write the numbers that an import's file lacked to this file.", valueName: "file"))
    var absent: String?

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            if let job = await FollowedImport.find(id, client) { return try await show(job) }
            guard rejects == nil, absent == nil else { throw UsageProblem("No import has the ID \(id).") }
            let follower = OrderFollower(client: client, output: output)
            if follow { return try await follower.follow(id) }
            guard results else { return follower.print(try await follower.progress(id)) }
            let columns = ["number", "outcome", "code", "detail"]
            try await RecordPrinter("number", columns: columns, output).list(client.v1.orders.show.pages(id))
        }
    }

    private func show(_ found: FollowedImport) async throws {
        var (job, lists) = (found, ImportLists(rejects: rejects, absent: absent))
        try lists.check(job.client, input: "")
        if follow { _ = try await job.follow(isQuiet: output.quiet, stopsJob: false) }
        try await lists.save(of: job)
        job.print(output)
        guard job.model.report == nil, rejects != nil || absent != nil else { return }
        throw ExitStatus.refused.error("Only the import's own node has its lists, from its end until a day later.")
    }
}

/// `e164 order cancel`.
struct OrderCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract:
            "Cancel a large order or an import. Numbers already allocated are kept, unless the order is all-or-nothing.",
        discussion: """
            A job finishes its current 1,000 numbers first. Follow it with `e164 order show` and the ID that this \
            command prints.

            Example:
              e164 order cancel 7f0c2a31
            """
    )

    @Argument(help: "The order's ID, which is the request ID that the order was placed with.")
    var id: String

    @OptionGroup var confirmation: Confirmation
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            if var job = await FollowedImport.find(id, client) {
                guard job.model.state?.isEnd == false else { return job.print(output) }
                try await confirmation.review {
                    ["The import has processed \(job.model.position) of \(job.model.total) rows."]
                }
                for node in client.configuration.nodes.indices {
                    await FollowedImport(model: job.model, node: node, client: client).discard()
                }
                _ = try await job.follow(isQuiet: true)
                return job.print(output)
            }
            let follower = OrderFollower(client: client, output: output)
            try await confirmation.review {
                let job = try await follower.progress(id)
                guard job.state == .working else { return [] }
                let done = "The order has changed \(job.counts.done) of \(job.total) numbers."
                return [done + " If it is all-or-nothing, canceling it releases them."]
            }
            follower.print(try await client.v1.orders.cancel(id))
        }
    }
}
