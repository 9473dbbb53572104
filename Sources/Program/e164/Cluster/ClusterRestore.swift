import ArgumentParser
import Commands
import Formats
import Glibc
import Node
import RegistryClient

/// `e164 cluster restore`.
struct ClusterRestore: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Create a new cluster from a backup.",
        discussion: """
            Use this command when a majority of the nodes is lost for good. Like `e164 cluster create`, this command creates a \
            cluster with its own ID and nodes, so nodes from the old cluster can't join. It also gets a new CA, whose \
            ca.pem every client needs, unless you pass --keep-ca. All changes made after \
            the backup are lost, so API keys and accounts that were revoked since then become active again. Make sure \
            the old cluster is no longer running, or the two clusters will allocate the same numbers twice.

            You can't restore a single node. A node with an older copy of its store stays in quarantine because it is \
            missing writes that it acknowledged. To recover from the loss of one node, use `e164 cluster replace`, \
            which adds a new node that copies all data from its peers.

            The whole backup is verified before anything is created. To verify a backup without restoring it, use \
            --check.

            Prints a new system administrator API key, which is shown only once. The accounts and API keys in the \
            backup also work in the new cluster.

            A shared cluster keeps its companies, so pass --keep-ca with your company's directory. The new nodes and the \
            new API key are your company's, so list only your own nodes. The other companies return with \
            `e164 cluster join`. If too few of them will return, give up the companies with --one-operator.

            Examples:
              e164 cluster restore old.e164 --check
              e164 cluster restore old.e164 my-cluster --node a.example.net --node b.example.net --node c.example.net
            """
    )

    @Argument(help: "The backup file.")
    var backup: String

    @Argument(help: "The directory to create.")
    var directory: String?

    @Option(
        name: .customLong("node"),
        help: ArgumentHelp(
            """
            A node's host, optionally followed by its peer port (default 7441) and API port (default 8441). Repeat \
            this option for each node, and use an odd number of nodes.
            """,
            valueName: "host[:peer:api]"
        )
    )
    var nodes: [String] = []

    @OptionGroup var place: PlaceOptions

    @Flag(help: "Serve clients over plain HTTP, which is allowed only on loopback addresses.")
    var plainHTTP = false

    @Flag(help: "Let carriers allocate the fictional numbers 555-0100 to 555-0199, for testing.")
    var fictionalNumbers = false

    @Option(
        name: .customLong("keep-ca"),
        help: ArgumentHelp(
            "Keep the CA whose ca.pem and ca.key are in this directory, so that clients need no new ca.pem. Its company.key is kept too.",
            valueName: "directory"
        )
    )
    var keptCA: String?

    @Flag(help: "Give up a shared cluster's companies. Each of their administrators can then change everything.")
    var oneOperator: Bool = false

    @Flag(help: "Only verify the backup and print a summary.")
    var check = false

    func validate() throws {
        guard !check else { return }
        guard directory != nil else { throw ValidationError("Specify a new directory, or use --check.") }
        guard !nodes.isEmpty else { throw ValidationError("Specify the new nodes with --node.") }
    }

    func run() throws {
        var plan = ClusterPlan(
            nodes: try place.nodes(nodes),
            usesPlainHTTP: plainHTTP,
            allowsFictionalNumbers: fictionalNumbers
        )
        plan.keptAuthority = keptCA
        var bar = ProgressBar(noun: "% of the backup")
        defer { bar.end() }
        let show = { (part: Double) in
            let percent = Int(part * 100)
            bar.show(count: percent, fraction: part)
        }
        do {
            guard !check, let directory else {
                return ClusterRestore.say(try BackupRestore.check(backup, progress: show))
            }
            if nodes.count.isMultiple(of: 2) {
                Terminal.say("Note: \(nodes.count) nodes tolerate no more failures than \(nodes.count - 1).")
            }
            let (summary, created) = try BackupRestore.restore(
                backup,
                in: directory,
                plan,
                forOneOperator: oneOperator
            ) { _, part in
                show(part)
            } abort: { error in
                // Exit without cleanup, because the store's threads may still be running.
                Terminal.complain("\(error)")
                _exit(1)
            }
            bar.end()
            ClusterRestore.say(summary)
            Terminal.say("Restored into cluster \(created.clusterID). Start each node on its machine:")
            for configuration in created.configurations {
                Terminal.say("  e164 node --config \(configuration.shellWord)")
            }
            Terminal.say(
                keptCA == nil
                    ? "The cluster has a new CA. Give \(directory)/ca.pem to every client, route server and monitor."
                    : "The CA was kept, so clients can keep their ca.pem. Manage the cluster with \(directory) from now on."
            )
            Terminal.say(
                """
                Backups don't include node.yaml, so copy each old node's own settings, such as backup, messages, enum \
                and certificates. If the backup has no policy, also copy the policy keys before the first start.
                """
            )
            Terminal.say(
                """
                API keys and accounts that were revoked after \(summary.head.began) are active again. Review them \
                with `e164 key list` and `e164 account list`, and revoke them again.
                """
            )
            Terminal.say(
                """
                Tell the carriers that later changes are lost, and that version numbers will be used again. The change \
                feed says "restored" to their mirrors, which must then start over.
                """
            )
            Terminal.say(Self.secretsNote)
            ClusterRestore.say(summary.companies, restoredBy: created.company, in: directory)
            Terminal.say("New system administrator API key, shown only once:")
            print(created.firstKey)
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
    }

    static let secretsNote: String = """
        Webhooks and single sign-on don't work until they have new secrets. Set those with `e164 hook secret` and \
        `e164 ocn identity-provider update --secret`.
        """

    private static func say(_ companies: BackupCompanies, restoredBy company: String?, in directory: String) {
        guard !companies.names.isEmpty else { return }
        guard let company else {
            Terminal.say(
                """
                The new cluster has one operator. Revoke the administrators of \
                \(companies.names.joined(separator: ", ")) who shouldn't be able to change everything.
                """
            )
            let unreadable: [String] = companies.unreadable(in: directory)
            guard !unreadable.isEmpty else { return }
            return Terminal.say(
                """
                The new nodes can't read the private data of \(unreadable.joined(separator: ", ")). To read a \
                company's, append its company.key to the one in the new directory, and run `e164 company key` with that \
                directory.
                """
            )
        }
        Terminal.say("The new nodes and the new API key belong to \(company).")
        for other in companies.names where other != company {
            Terminal.say("Ask \(other) to run `e164 cluster join` with its own directory and without --administrator.")
            guard !companies.hasAuthority(of: other) else { continue }
            Terminal.say("  The backup doesn't have its CA, so its node needs a majority.")
        }
    }

    private static func say(_ summary: BackupRestore.Summary) {
        Terminal.say(
            """
            The backup is intact: \(ProgressText.grouped(Int(summary.registers))) records with \
            \(ProgressText.grouped(Int(summary.versions))) versions, made by node \(summary.head.node) of \
            cluster \(summary.head.cluster) at \(summary.head.began); digest \(summary.digest).
            """
        )
        guard summary.companies.areLost else { return }
        Terminal.say(
            """
            Warning: companies have shared this cluster, but the backup doesn't list them, so it restores to one operator. \
            If 0.5.0 made it, the founder should be the one to restore it, because the founder's administrators will \
            belong to the company that runs `e164 company add`.
            """
        )
    }
}
