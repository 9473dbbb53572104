import ArgumentParser
import Commands
import Formats
import Node
import Numbering
import RegistryClient
import RegistryContract

/// `e164 cluster join`.
struct ClusterJoin: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join",
        abstract: "Ask to join a shared cluster with a node whose key only you have.",
        discussion: """
            Creates the node's key and a request with nothing secret in it. Send request.txt to a member, and tell \
            them its fingerprint another way, such as by phone. The command waits until they have run `e164 cluster \
            admit`, and then creates the node's directory. If it is interrupted, run it again.

            Name a member's node with --node, and their ca.pem with --ca. The command sends that node no credential. \
            With --administrator, it prints the new API key to standard output and the password to standard error. \
            Both work as soon as the node is admitted.

            To add or replace a node, or to return after a restore, use your company's existing directory and leave out \
            --administrator. Its ca.key then signs the request, which speaks for your company while you have no working \
            node. It counts only in the cluster of --node, and for a replacement only with --replace. After a restore, \
            your CA, API keys and passwords stay the same.

            Example:
              e164 cluster join beta b.example.net --company beta --ocn 073H --administrator ops@b.example \\
                  --node https://a.example.net:8441 --ca alpha-ca.pem > beta.key
            """
    )

    @Argument(help: "Your company's directory. It is created if it doesn't exist, and gets a CA of your own.")
    var directory: String

    @Argument(
        help: ArgumentHelp(
            "The new node's host, optionally followed by its peer port (default 7441) and API port (default 8441).",
            valueName: "host[:peer:api]"
        )
    )
    var host: String

    @Option(help: ArgumentHelp("Your company's name in the cluster, such as acme-telecom.", valueName: "name"))
    var company: String

    @OptionGroup var carriers: CarrierOptions

    @Option(
        help: ArgumentHelp(
            "Create a system administrator of your company with this email address. A new company needs one.",
            valueName: "email"
        )
    )
    var administrator: String?

    @Option(
        help: ArgumentHelp(
            "Agree that the new node replaces this one, if you have no working node to vote at.",
            valueName: "node"
        ),
        transform: NodeNumber.parse
    )
    var replace: Int?

    @OptionGroup var place: PlaceOptions

    @Flag(help: "Serve clients over plain HTTP, which is allowed only on loopback addresses.")
    var plainHTTP = false

    @Flag(help: "Only write the request. Run the command again without this flag once the node is admitted.")
    var noWait = false

    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard MemberCompany.name(company) != nil else { throw ValidationError("--company \(MemberCompany.nameRule).") }
        guard administrator.map({ MailAddress($0) != nil }) ?? true else {
            throw ValidationError("--administrator \(MailAddress.rule).")
        }
    }

    func run() async throws {
        let node = try place.node(host, number: 1)
        let company = MemberCompany(name: company.lowercased(), carriers: carriers.ocns)
        try await client.run { configuration in
            configuration.apiKey = nil
        } _: { client in
            let files = try JoiningDirectory(directory, node: node, usesPlainHTTP: plainHTTP)
            let request = try files.request(for: company, administrator: administrator.flatMap { MailAddress($0) })
            if let credentials = request.credentials {
                Terminal.say(
                    "Your system administrator's account and API key, which are not shown after the admission:"
                )
                Terminal.say("  \(administrator ?? "")   password \(credentials.password)")
                StandardOutput.write(line: credentials.apiKey)
            }
            let keys = CompanyKeyFile(in: directory)
            if administrator == nil {
                // An admission is hard to take back.
                _ = try keys.read()
                if !keys.exists {
                    Terminal.say(
                        "Warning: \(keys.path) is missing. If your company has a key, check the directory's name, or put your copy there first."
                    )
                }
                try await sign(files, request.nodeKey, client)
            }
            Terminal.say("Send \(files.requestFile) to a member, and tell them its fingerprint another way:")
            Terminal.say("  \(request.fingerprint)")
            guard !noWait else { return }
            let admission = try await admission(of: request.nodeKey, client)
            if administrator == nil, let time = admission.restoredTo,
                let aside = try files.carryOver(from: admission.restoredFrom ?? [], to: admission.cluster)
            {
                Terminal.say("The cluster was restored from a backup of \(time). Your clients can keep their ca.pem.")
                Terminal.say(
                    "Any old nodes' directories are now in \(aside). Copy your settings from their node.yaml."
                )
                Terminal.say(ClusterRestore.secretsNote)
            }
            let configuration = try files.finish(
                cluster: admission.cluster,
                epoch: admission.membership.epoch,
                members: admission.membership.configuredMembers,
                keys: admission.companyKeys ?? []
            )
            for member in admission.membership.configuredMembers
            where member.company == company.name && member.key != request.nodeKey && member.node != replace {
                Terminal.say(
                    "Node \(member.node) at \(member.peer) also acts for \(company.name). Check that it is yours."
                )
            }
            Terminal.say("The node was admitted, and becomes a voter once it has caught up. Start it on its machine:")
            NodeArrival.sayHowToStart(configuration)
            Terminal.say("Log in only at your own nodes, and give your clients \(directory)/ca.pem.")
            Terminal.say(
                keys.exists
                    ? keys.reminder
                    : """
                    Warning: \(keys.path) is missing, so this node can't seal or read private data. Put your copy \
                    there if you have one, and run `e164 company key \(directory.shellWord)` before you start the node.
                    """
            )
        }
    }

    /// Signs for the cluster that the member's node names. The directory may be that of an earlier cluster.
    private func sign(_ files: JoiningDirectory, _ key: String, _ client: RegistryClient) async throws {
        let unsigned = "A signature matters only while your company has no working node."
        guard files.canSign else { return Terminal.say("\(directory) has no ca.key to sign the request. \(unsigned)") }
        let cluster: String?
        do throws(ClientError) {
            _ = try await client.v1.companies.admission(key)
            return
        } catch {
            cluster = error.problem?.members["cluster"]?.string
        }
        guard let cluster else {
            return Terminal.say("The request can't be signed, because --node didn't name its cluster. \(unsigned)")
        }
        try files.sign(for: cluster, replacing: replace)
        Terminal.say("Signed the request for cluster \(cluster)\(replace.map { ", to replace node \($0)" } ?? "").")
    }

    /// An admission can take days, so only a first request that fails ends the wait.
    private func admission(of key: String, _ client: RegistryClient) async throws -> Model<API.Admission> {
        var said: String?
        while true {
            do throws(ClientError) {
                return try await client.v1.companies.admission(key)
            } catch {
                let news: String? =
                    switch ProblemCode(rawValue: error.problem?.code ?? "") {
                    case .noSuchResource: "Waiting for the admission."
                    case .proposalClosed:
                        "The members have not admitted the node. Ask them why, or press Ctrl-C to give up."
                    default: said
                    }
                guard let news else { throw error }
                if news != said { Terminal.say(news) }
                said = news
            }
            try await Task.sleep(for: .seconds(1))
        }
    }
}
