import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

struct ProposalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "proposal",
        abstract: "Decide the changes that need a majority of the member companies.",
        subcommands: [ProposalList.self, ProposalShow.self, ProposalApprove.self, ProposalReject.self]
    )

    static func show(_ proposal: Model<API.Proposal>, _ output: OutputOptions) {
        guard output.format == .table, !output.quiet else {
            return RecordPrinter("id", columns: [], output).show(proposal)
        }
        for line in proposal.previewLines + proposal.stateLines { StandardOutput.write(line: line) }
        RecordPrinter.warn(proposal.json)
    }

    /// Waits while an approved admission waits for the sealing, and returns the proposal as it is then.
    static func follow(_ first: Model<API.Proposal>, _ client: RegistryClient, _ output: OutputOptions) async throws
        -> Model<API.Proposal>
    {
        var (proposal, said): (Model<API.Proposal>, String?) = (first, nil)
        while let progress = proposal.progress {
            if said == nil, !output.quiet {
                Terminal.say("Private data is being sealed first. That goes on if you press Ctrl-C.")
                Terminal.say("Keep a copy of company.key away from your nodes, because sealed data is lost without it.")
            }
            if progress != said, !output.quiet { Terminal.say(progress) }
            said = progress
            try await Task.sleep(for: .milliseconds(500))
            proposal = try await client.v1.proposals.show(proposal.id)
        }
        return proposal
    }

    static func answer(
        _ endpoint: KeyPath<API, Endpoint<String, API.Nothing, API.Proposal>>,
        _ id: String,
        asking question: String?,
        _ options: ChangeOptions
    ) async throws {
        try await options.run { client in
            if let question, !options.confirmation.yes, !options.dryRun.isOn {
                for line in try await client.v1.proposals.show(id).previewLines { Terminal.say(line) }
                try options.confirmation.ask(question)
            }
            let proposal = try await client.v1[dynamicMember: endpoint](
                id,
                version: options.ifVersion,
                id: options.request.id
            )
            if options.dryRun.isOn, !options.output.quiet { Terminal.say("With your answer, the proposal would read:") }
            show(proposal, options.output)
            if proposal.failure != nil { throw ExitStatus.refused.code }
        }
    }
}

extension Model<API.Proposal> {
    var previewLines: [String] {
        var table = TextTable(["field", "change"])
        for change in self.preview {
            table.add([
                change.field, (change.old.map { $0 == change.new ? "" : "\($0) -> " } ?? "") + (change.new ?? "none"),
            ])
        }
        return [self.summary + "."] + table.lines(withHeader: false).map { "  " + $0 }
    }

    fileprivate var stateLines: [String] {
        let state =
            switch ProposalState(rawValue: self[text: \.state] ?? "") {
            case .open:
                "It runs if \(self.majority) companies in all have approved by \(Problem.plainTime("\(self.expiresAt)"))."
            case .approved:
                self.progress.map { "It is approved, and waits until the members' private data is sealed. " + $0 }
                    ?? "It is approved and in progress. An admission is done when its node has become a voter."
            case .done: "The change has been made."
            case .failed: "It was approved, but the change failed. \(self.failure ?? "")"
            default: "It is \(self[text: \.state] ?? "closed"), and nothing was changed."
            }
        let answers = [("Approved", self.approvals), ("Rejected", self.rejections)].filter { !$1.isEmpty }
        let origin = "Proposal \(self.id) by \(self.company) (\(self.author))."
        return [([origin] + answers.map { "\($0) by \($1.joined(separator: ", "))." }).joined(separator: " "), state]
    }
}

extension Model<API.APIKey> {
    /// Says so if a new key doesn't work yet.
    package func sayIfPending() {
        guard let id = self.proposal else { return }
        Terminal.say("The key works once a majority of the member companies has approved proposal \(id).")
    }
}

struct ProposalList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List proposals, newest first.",
        example: "e164 proposal list --open"
    )

    @Flag(help: "List only the proposals that await answers.")
    var open = false

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        let columns = ["id", "state", "summary", "company", "approvals", "rejections", "createdAt"]
        try await list.run(\.proposals.list, id: "id", columns: columns) { $0.open = open }
    }
}

struct ProposalShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show what a proposal would change, and who has answered.",
        example: "e164 proposal show 7k4m2xqd"
    )

    @Argument(help: "The proposal's ID.")
    var id: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.proposals.show, id, printing: ProposalCommand.show) }
}

struct ProposalApprove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "approve",
        abstract: "Approve a proposal for your company. The change is made as soon as a majority has approved.",
        example: "e164 proposal approve 7k4m2xqd"
    )

    @Argument(help: "The proposal's ID.")
    var id: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await ProposalCommand.answer(\.proposals.approve, id, asking: "Approve this change?", options)
    }
}

struct ProposalReject: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reject",
        abstract: "Reject a proposal for your company, or cancel one that your company made.",
        example: "e164 proposal reject 7k4m2xqd"
    )

    @Argument(help: "The proposal's ID.")
    var id: String

    @OptionGroup var options: ChangeOptions

    func run() async throws { try await ProposalCommand.answer(\.proposals.reject, id, asking: nil, options) }
}
