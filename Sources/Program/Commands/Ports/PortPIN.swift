import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port pin`.
struct PortPIN: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pin",
        abstract: "Generate, set, clear or check a porting PIN.",
        discussion: """
            For up to a week, anyone who has the PIN can use it once to port the number. The PIN is shown only once.

            Examples:
              e164 port pin +12125550123
              e164 port pin +12125550123 --set --pin-file pin.txt
              e164 port pin +12125550123 --clear
              e164 port pin +12125550123 --status
            """
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @Flag(help: "Prompt for a PIN of your choice (6 to 12 digits), if the registry lets users choose their own PINs.")
    var set = false

    @Flag(help: "Clear the PIN.")
    var clear = false

    @Flag(help: "Show the PIN's status without changing it.")
    var status = false

    @Option(
        help: ArgumentHelp(
            "Read the PIN from this file instead of prompting. Use - for standard input.",
            valueName: "file"
        )
    )
    var pinFile: String?

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard [set, clear, status].count(where: \.self) <= 1 else {
            throw ValidationError("Use only one of --set, --clear and --status.")
        }
        guard set || pinFile == nil else { throw ValidationError("--pin-file requires --set") }
    }

    func run() async throws {
        let chosen: String? = set ? try PortPIN.read(pinFile) : nil
        try await write.run { client in
            let pin = client.v1.ports.pin
            if status {
                print(try await pin.status(number), columns: ["isSet", "kind", "expires_at", "failedAttempts"])
            } else if clear {
                let question = "Clear the porting PIN of \(number)?"
                try await confirmation.review(
                    pin.remove,
                    number,
                    asking: question,
                    id: write.request.id,
                    isDryRun: write.dryRun.isOn
                )
                let record = try await pin.remove(number, id: write.request.id)
                RecordPrinter("number", columns: NumberCommand.columns, write.output).show(record)
            } else {
                try await confirmation.review(pin.create, number, id: write.request.id, isDryRun: write.dryRun.isOn) {
                    $0.mode = set ? .set : .generate
                    $0.pin = chosen
                }
                guard !write.dryRun.isOn else { return }
                let issued = try await pin.create(number, id: write.request.id) {
                    $0.mode = set ? .set : .generate
                    $0.pin = chosen
                }
                if let warning = issued.warning, !warning.isEmpty { Terminal.say(warning) }
                if chosen == nil, issued.pin == nil {
                    Terminal.say(
                        "A PIN is shown only once. To get a new PIN, run the command again without --request-id."
                    )
                }
                print(issued, columns: ["pin", "kind", "expires_at"])
            }
        }
    }

    private func print(_ value: Model<some APIShape>, columns: [String]) {
        RecordPrinter(columns[0], columns: columns, write.output).show(value)
    }

    /// Reads a PIN from a file or prompts for it.
    static func read(_ file: String?) throws -> String {
        do {
            return try SecretInput.read("PIN", file: file)
        } catch {
            throw ExitStatus.usage.error("\(error)")
        }
    }
}
