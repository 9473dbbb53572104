import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 key revoke`.
struct KeyRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke",
        abstract: "Permanently revoke an API key and the keys that were created with it.",
        discussion: """
            The prompt and --dry-run list the keys that are revoked with it. To rotate a key, create its successor \
            with it, and then revoke it with the successor, which stays valid.

            Examples:
              e164 key revoke k7f3a9
              e164 key revoke k7f3a9 --keep-keys
            """
    )

    @Argument(help: "The API key's ID, which follows e164_ in the key's token.")
    var id: String

    @Flag(help: "Keep the keys that were created with this key. Don't use this option if the key may have been stolen.")
    var keepKeys = false

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run { client in
            if confirmation.hasAudience, !write.dryRun.isOn,
                let key = try await Confirmation.unlessWithheld({ try await revoke(client, isPreview: true) })
            {
                sayDescendants(of: key, tense: "will be")
            }
            let isOwn = client.configuration.apiKey?.token.hasPrefix("e164_\(id)_") ?? false
            if isOwn, confirmation.hasAudience || write.dryRun.isOn { Terminal.say("You are using this API key now.") }
            let others = keepKeys ? "" : " and the keys that were created with it"
            try confirmation.ask(
                "Revoke API key \(id)\(others)? Programs that use a revoked key will stop working.",
                unless: write.dryRun
            )
            var key = try await revoke(client, isPreview: false)
            if !write.output.quiet { sayDescendants(of: key, tense: write.dryRun.isOn ? "would be" : "were") }
            if write.output.format != .json {
                key.revokedKeys = nil
                key.keptKeys = nil
            }
            RecordPrinter("id", columns: KeyCommand.columns, write.output).show(key)
        }
    }

    private func revoke(_ client: RegistryClient, isPreview: Bool) async throws -> Model<API.APIKey> {
        let keys = client.v1.apiKeys
        var call =
            keepKeys ? keys.revokeOnly.request(id, id: write.request.id) : keys.revoke.request(id, id: write.request.id)
        if isPreview { call.askForDryRun() }
        return try await client.model(call)
    }

    private func sayDescendants(of key: Model<API.APIKey>, tense: String) {
        let columns = ["id", "name", "role", "ocn", "createdAt", "lastUsedAt"]
        for (keys, fate) in [(key.revokedKeys ?? [], "revoked too"), (key.keptKeys ?? [], "kept")] where !keys.isEmpty {
            var table = TextTable(columns)
            for made in keys { table.add(columns.map { made.json[$0]?.text ?? "" }) }
            Terminal.say("These keys were created with \(id) and \(tense) \(fate):")
            for line in table.lines() { Terminal.say("  " + line) }
        }
        if let count = key.unlistedKeyCount { Terminal.say("... and \(count) more keys.") }
    }
}
