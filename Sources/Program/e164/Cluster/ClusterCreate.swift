import ArgumentParser
import Commands
import Node

/// `e164 cluster create`.
struct ClusterCreate: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create the files for a new cluster: CA, certificates, configurations and empty stores.",
        discussion: """
            Creates one directory per node. Move each directory to its node's machine and start the node with `e164 \
            node --config node-1/node.yaml`. Keep ca.key off the nodes, because anyone who has that key can \
            impersonate any node.

            Prints the first system administrator's API key to standard output, and the account's email address and \
            password to standard error. The API key and password are shown only once.

            Examples:
              e164 cluster create my-cluster --node a.example.net --node b.example.net --node c.example.net
              e164 cluster create trial --node 127.0.0.1:7441:8441 --node 127.0.0.1:7442:8442 \\
                  --node 127.0.0.1:7443:8443 --plain-http
            """
    )

    @Argument(help: "The directory to create.")
    var directory: String

    @Option(
        name: .customLong("node"),
        help: ArgumentHelp(
            """
            A node's host, optionally followed by its peer port (default 7441) and API port (default 8441). Repeat \
            this option for each node, and use an odd number of nodes. Put IPv6 addresses in brackets.
            """,
            valueName: "host[:peer:api]"
        )
    )
    var nodes: [String]

    @OptionGroup var place: PlaceOptions

    @Flag(help: "Serve clients over plain HTTP, which is allowed only on loopback addresses.")
    var plainHTTP = false

    @Flag(help: "Let carriers allocate the fictional numbers 555-0100 to 555-0199, for testing.")
    var fictionalNumbers = false

    @Option(
        help: ArgumentHelp("The email address that the first system administrator logs in with.", valueName: "email")
    )
    var administrator = ClusterPlan.standardAdministrator

    func run() throws {
        let plan = ClusterPlan(
            nodes: try place.nodes(nodes),
            usesPlainHTTP: plainHTTP,
            allowsFictionalNumbers: fictionalNumbers,
            administrator: administrator
        )
        if nodes.count.isMultiple(of: 2) {
            Terminal.say("Note: \(nodes.count) nodes tolerate no more failures than \(nodes.count - 1).")
        }
        do {
            let created = try ClusterFiles.create(in: directory, plan)
            Terminal.say("Cluster \(created.clusterID). Start each node on its machine:")
            for configuration in created.configurations {
                Terminal.say("  e164 node --config \(configuration.shellWord)")
            }
            Terminal.say("The first system administrator's account, shown only once:")
            Terminal.say("  \(created.firstAccount.mail)   password \(created.firstAccount.password)")
            Terminal.say("API key, also shown only once:")
            print(created.firstKey)
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
    }
}
