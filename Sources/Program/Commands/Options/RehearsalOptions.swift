import ArgumentParser
import RegistryClient

/// The `--dry-run` option of commands that change one record.
struct RehearsalOptions: ParsableArguments {
    @Flag(help: "Show what would happen without making changes.")
    var dryRun = false

    func apply(to configuration: inout ClientConfiguration) {
        configuration.isDryRun = dryRun
    }
}
