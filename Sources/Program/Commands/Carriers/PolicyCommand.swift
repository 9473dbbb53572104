import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 policy`.
struct PolicyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "policy",
        abstract: "Manage the rules that every node applies, such as porting rules and login requirements.",
        subcommands: [PolicyShow.self, PolicyUpdate.self, PolicyHistory.self]
    )
}

/// `e164 policy show`.
struct PolicyShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show the cluster's policy.",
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
