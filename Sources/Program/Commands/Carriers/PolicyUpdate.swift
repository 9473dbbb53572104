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
            The value 'default' restores a setting's default, and 'none' clears a list or a limit. A list replaces \
            the whole previous list.

            Examples:
              e164 policy update porting.pinDays=3 porting.silence=refuses
              e164 policy update porting.holidays=2026-12-24,2026-12-31 --dry-run
            """
    )

    @Argument(help: ArgumentHelp("A setting from 'e164 policy show' and its new value.", valueName: "name=value"))
    var settings: [String]

    @OptionGroup var options: ChangeOptions

    func validate() throws { _ = try changes() }

    func run() async throws {
        let changes = try changes()
        let question = changes[PolicySetting.retention.name].flatMap { Int($0) }.map { days in
            "Permanently erase all personal data that has been erasable for \(days) days, now and in the future?"
        }
        try await options.run { client in
            let before = try await client.v1.policy.show()
            let after = try await options.send(client.v1.policy.update, (), asking: question) {
                $0.settings = changes.sorted { $0.key < $1.key }.map { (name: $0.key, value: $0.value) }
            }
            guard !options.output.quiet else { return StandardOutput.write(line: "\(after.version)") }
            let rows = after.settings.filter { changes[$0.name] != nil }.map { setting in
                [setting.name, Self.value(of: setting.name, in: before), setting.value]
            }
            if !rows.isEmpty || options.output.format != .table {
                PrintedRows(columns: ["setting", "old", "new"], rows: rows)
                    .write(as: options.output.format, json: after.json)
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
        }
    }

    private static func value(of name: String, in policy: Model<API.Policy>) -> String {
        policy.settings.first { $0.name == name }?.value ?? ""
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
}
