import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

extension ClientCommands {
    package static let company: [any ParsableCommand.Type] = [
        CompanyAdd.self, CompanyList.self, CompanyUpdate.self, CompanyRemove.self,
    ]
}

package struct CarrierOptions: ParsableArguments {
    @Option(
        name: .customLong("ocn"),
        help: ArgumentHelp(
            "A carrier whose accounts and API keys are the company's. Can be repeated.",
            valueName: "ocn"
        ),
        transform: { text in
            guard let ocn = OCN(written: text) else { throw ValidationError("An OCN has four digits or letters.") }
            return ocn
        }
    )
    package var ocns: [OCN] = []

    package init() {}
}

struct CompanyAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Name your own company and list its carriers, before others join the cluster.",
        discussion: """
            All present nodes and system administrators become this company's. From then on, nodes recognize each other by \
            their public keys, and every new node joins with `e164 cluster join`. This can't be undone. Without \
            this command, the first admission names your company `founder`, and gives it every carrier that has numbers, \
            customers or credentials.

            Example:
              e164 company add alpha --ocn 9104
            """
    )

    @Argument(help: "The company's name in the cluster, such as acme-telecom.")
    var name: String

    @OptionGroup var carriers: CarrierOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup var dryRun: DryRunOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run(change: dryRun.apply) { client in
            let question = "Give all nodes and system administrators to \(name), and share the cluster for good?"
            try confirmation.ask(question, unless: dryRun)
            let company = try await client.v1.companies.create { ($0.name, $0.carriers) = (name, carriers.ocns) }
            RecordPrinter("name", columns: [], output).show(company)
        }
    }
}

struct CompanyList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the member companies with their nodes, carriers and administrators.",
        example: "e164 company list"
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        try await list.run(
            \.companies.list,
            id: "name",
            columns: ["name", "nodes", "carriers", "administrators", "privateData"]
        )
    }
}

struct CompanyUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Replace the list of a company's carriers.",
        example: "e164 company update alpha --ocn 9104 --ocn 9206"
    )

    @Argument(help: "The company's name.")
    var name: String

    @OptionGroup var carriers: CarrierOptions

    @Flag(help: "Leave the company without carriers.")
    var noCarriers = false

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard carriers.ocns.isEmpty == noCarriers else {
            throw ValidationError("Specify either every carrier with --ocn, or --no-carriers.")
        }
    }

    func run() async throws {
        try await options.run(\.companies.update, name, id: "name") { $0.carriers = carriers.ocns }
    }
}

struct CompanyRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a company. Its carriers and their numbers stay.",
        discussion: """
            Remove the company's nodes first. Only one of two companies can leave by itself, and its nodes then go with it.

            Example:
              e164 company remove gamma
            """
    )

    @Argument(help: "The company's name.")
    var name: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await options.run { client in
            let question =
                "Remove \(name)? Its nodes leave, its administrators and auditors are shut out, and the API keys of their accounts end."
            let removal = try await options.send(client.v1.companies.remove, name, asking: question)
            if !options.dryRun.isOn, !options.output.quiet { Terminal.say(removal.detail) }
        }
    }
}
