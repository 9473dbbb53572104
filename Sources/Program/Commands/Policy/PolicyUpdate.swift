import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 policy update`.
struct PolicyUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change settings of the cluster's policy on every node, without a restart.",
        discussion: """
            The first change takes all other settings from the nodes' node.yaml files, which no longer apply \
            afterward. If the files disagree on a setting, give its value or use --from-node. The value 'default' \
            restores a setting's default, and 'none' clears a list or a limit. A list replaces the whole previous list.

            Examples:
              e164 policy update porting.pinDays=3 porting.silence=refuses
              e164 policy update porting.holidays=2026-12-24,2026-12-31 --dry-run
              e164 policy update --from-node 1
            """
    )

    @Argument(help: ArgumentHelp("A setting from 'e164 policy show' and its new value.", valueName: "name=value"))
    var settings: [String] = []

    @Option(
        help: ArgumentHelp("Where the nodes' files disagree, use this node's values.", valueName: "node"),
        transform: NodeNumber.parse
    )
    var fromNode: Int?

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard !settings.isEmpty || fromNode != nil else {
            throw ValidationError("Specify at least one setting as name=value, or --from-node.")
        }
        _ = try changes()
    }

    func run() async throws {
        let given = try changes()
        let question = given[PolicySetting.retention.name].flatMap { Int($0) }.map { days in
            "Permanently erase all personal data that has been erasable for \(days) days, now and in the future?"
        }
        try await options.run { client in
            let before = try await client.v1.policy.show()
            let changes = try adopted(from: before).merging(given) { $1 }
            // A person sees this in the preview.
            if changes[PolicySetting.approval.name] == "true", !options.confirmation.hasAudience, !options.dryRun.isOn {
                let preview = try? await client.v1.policy.update.preview(()) {
                    $0.settings = changes.map { (name: $0.key, value: $0.value) }
                }
                for warning in preview?.warnings ?? [] { Terminal.say(TextTable.printable(warning)) }
            }
            let after = try await update(before, with: changes, asking: question, client)
            guard !options.output.quiet else { return StandardOutput.write(line: "\(after.version)") }
            let rows = after.settings.filter { changes[$0.name] != nil }.map { setting in
                [setting.name, Self.value(of: setting.name, in: before), setting.value]
            }
            if !rows.isEmpty || options.output.format != .table {
                PrintedRows(columns: ["setting", "old", "new"], rows: rows)
                    .write(as: options.output.format, json: after.json)
            }
            if before.version == 0, !options.dryRun.isOn {
                Terminal.say("The cluster's policy now applies on every node, instead of the settings in node.yaml.")
            }
            let (oldHome, newHome) = (
                Self.value(of: PolicySetting.homeCountry.name, in: before),
                Self.value(of: PolicySetting.homeCountry.name, in: after)
            )
            if oldHome != newHome, !options.dryRun.isOn {
                Terminal.say(
                    "Every carrier's programs and switches now have numbers without a country code read as \(newHome), unless they send the header E164-Country: \(oldHome)."
                )
            }
            Terminal.warn(about: after.differences)
        }
    }

    /// Sends the change. If it is refused because the files disagree, also names this command's way out.
    private func update(
        _ policy: Model<API.Policy>,
        with changes: [String: String],
        asking question: String?,
        _ client: RegistryClient
    ) async throws -> Model<API.Policy> {
        do {
            return try await options.send(client.v1.policy.update, (), asking: question) {
                $0.settings = changes.sorted { $0.key < $1.key }.map { (name: $0.key, value: $0.value) }
            }
        } catch {
            guard case .refused(let problem)? = error as? ClientError, problem.code == "field",
                let open = policy.differences.first(where: { $0.isInForce && changes[$0.setting] == nil }),
                let node = open.files.first?.name
            else { throw error }
            Terminal.complain("\(error)")
            Terminal.say(
                "To use one node's values wherever the files disagree, add an option such as --from-node \(node)."
            )
            throw ExitStatus(error).code
        }
    }

    /// Returns the value that the nodes apply, or each node's value if they differ.
    private static func value(of name: String, in policy: Model<API.Policy>) -> String {
        guard let difference = policy.differences.first(where: { $0.isInForce && $0.setting == name }) else {
            return policy.settings.first { $0.name == name }?.value ?? ""
        }
        return difference.files.map { "\($0.value) on node \($0.name)" }.joined(separator: "; ")
    }

    /// Returns the values by full name. A name that this program doesn't know is left for the node to check.
    private func changes() throws -> [String: String] {
        var changes: [String: String] = [:]
        for argument in settings {
            let parts = argument.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
            guard parts.count == 2 else {
                throw ValidationError("'\(argument)' must have the form name=value, such as porting.pinDays=3.")
            }
            let setting = try? PolicySetting.named(parts[0])
            let name = setting?.name ?? parts[0]
            guard changes.updateValue((try? setting?.normalized(parts[1])) ?? parts[1], forKey: name) == nil else {
                throw ValidationError("\(name) is given more than once. Separate a list's entries with commas.")
            }
        }
        return changes
    }

    /// Returns the values of `--from-node` for the settings on which the files disagree.
    private func adopted(from policy: Model<API.Policy>) throws -> [String: String] {
        guard let fromNode else { return [:] }
        guard policy.version == 0 else {
            throw UsageProblem("--from-node applies only to the first change. The cluster already has a policy.")
        }
        var values: [String: String] = [:]
        for difference in policy.differences {
            guard let value = difference.files.first(where: { $0.name == "\(fromNode)" })?.value else {
                throw UsageProblem("Node \(fromNode) is not a member, or has not described its file yet.")
            }
            values[difference.setting] = value
        }
        return values
    }
}
