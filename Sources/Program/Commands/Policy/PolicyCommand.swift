import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 policy`.
struct PolicyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "policy",
        abstract: "Manage the rules that every node applies, such as porting rules and login requirements.",
        subcommands: [PolicyShow.self, PolicyUpdate.self, Former<Word.Set, PolicyUpdate>.self, PolicyHistory.self]
    )
}

/// `e164 policy show`.
struct PolicyShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show the cluster's policy, and any node whose configuration file disagrees.",
        example: "e164 policy show"
    )

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let policy = try await client.v1.policy.show()
            guard !output.quiet else { return StandardOutput.write(line: "\(policy.version)") }
            PrintedRows(
                columns: ["setting", "value", "meaning"],
                rows: policy.settings.map { [$0.name, $0.value, $0.meaning] }
            ).write(as: output.format, json: policy.json)
            if policy.version == 0 {
                Terminal.say("Each node follows its own node.yaml until you run 'e164 policy update'.")
            }
            Terminal.warn(about: policy.differences)
        }
    }
}

/// `e164 policy history`.
struct PolicyHistory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show who changed the cluster's policy, and when.",
        example: "e164 policy history"
    )

    @OptionGroup var table: TableHistoryOptions

    func run() async throws {
        let defaults = Dictionary(uniqueKeysWithValues: PolicySetting.all.map { ($0.name, $0.defaultValue) })
        try await table.run(\.policy.history, (), defaults: defaults)
    }
}

extension Terminal {
    /// Reports settings on which the nodes' files disagree.
    package static func warn(about differences: [Model<API.PolicyFileDifference>]) {
        for difference in differences { say("Warning: \(difference.detail).") }
        if let first = differences.first { say(first.advice) }
    }
}

extension Model<API.PolicyFileDifference> {
    /// What the operator should do about the difference.
    package var advice: String {
        self.isInForce
            ? "Decide for all nodes with 'e164 policy update'." : "Remove or correct the outdated keys in node.yaml."
    }
}
