import ArgumentParser
import Commands
import RegistryClient
import RegistryContract

/// `e164 cluster add`.
struct ClusterAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add a node to a running cluster.",
        discussion: """
            Creates a directory for the new node inside the directory from `e164 cluster create`, and adds the node to \
            the cluster. Move the new directory to the node's machine and start the node there. The new node copies \
            all data from its peers, and becomes a voting member once it has caught up. The membership change pauses \
            client requests for a few milliseconds. In a shared cluster, use `e164 cluster join` instead.

            Example:
              e164 cluster add my-cluster d.example.net
            """
    )

    @OptionGroup var arrival: ArrivalOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in try await NodeArrival(arrival, client).run() }
    }
}

/// `e164 cluster replace`.
struct ClusterReplace: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace",
        abstract: "Replace a node that has lost its disk or is in quarantine.",
        discussion: """
            This command works like `e164 cluster add`, but also removes the old node at the moment the new node \
            becomes a voting member. The old node doesn't need to be running, and must never be started again. In a \
            shared cluster, use `e164 cluster join` and `e164 cluster admit --replace` instead.

            Example:
              e164 cluster replace 3 my-cluster d.example.net
            """
    )

    @Argument(help: "The number of the node to replace.", transform: NodeNumber.parse)
    var node: Int

    @OptionGroup var arrival: ArrivalOptions
    @OptionGroup var review: ReviewOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in try await NodeArrival(arrival, client).run(replacing: node, review) }
    }
}

/// `e164 cluster promote`.
struct ClusterPromote: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: """
            Make a newly added node a voting member. The `add` and `replace` commands normally promote the node for you.
            """,
        discussion: """
            Example:
              e164 cluster promote 4 --replacing 3
            """
    )

    @Argument(help: "The node's number in the cluster.", transform: NodeNumber.parse)
    var node: Int

    @Option(
        help: ArgumentHelp("The number of a node to remove when the new node is promoted.", valueName: "node"),
        transform: NodeNumber.parse
    )
    var replacing: Int?

    @OptionGroup var review: ReviewOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let change = Model<API.MembershipChange>(.promote, node: node, replacing: replacing)
            guard try await review.review(change, removing: replacing, client) else { return }
            let epoch = try await client.enterEpoch(change)
            Terminal.say("Node \(node) is a voter as of epoch \(epoch).")
            Terminal.say(RegistryClient.addressReminder)
        }
    }
}

/// `e164 cluster remove`.
struct ClusterRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Permanently remove a node from the cluster.",
        discussion: """
            A removed node's number and data directory can never be used again. Stop the node after the command \
            finishes. If it keeps running, the members refuse it and send it nothing.

            The cluster refuses a removal that would leave fewer than a majority of the voters available. On a \
            terminal, the command shows which voters remain and asks for confirmation.

            Examples:
              e164 cluster remove 5 --dry-run
              e164 cluster remove 5
            """
    )

    @Argument(help: "The node's number in the cluster.", transform: NodeNumber.parse)
    var node: Int

    @OptionGroup var review: ReviewOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let change = Model<API.MembershipChange>(.remove, node: node)
            guard try await review.review(change, removing: node, client) else { return }
            let epoch = try await client.enterEpoch(change)
            Terminal.say("Node \(node) was removed in epoch \(epoch). You can stop it now.")
            Terminal.say(RegistryClient.addressReminder)
        }
    }
}
