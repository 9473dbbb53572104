import ArgumentParser
import RegistryClient

/// The `--dry-run` option of commands that change one record.
struct DryRunOptions: ParsableArguments {
    @Flag(name: .customLong("dry-run"), help: "Show what would happen without making changes.")
    var isOn = false

    func apply(to configuration: inout ClientConfiguration) {
        configuration.isDryRun = isOn
    }
}
