import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 hook`.
struct HookCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "hook",
        abstract: "Manage webhooks, which notify your systems of number events.",
        subcommands: [
            HookAdd.self, HookList.self, HookShow.self, HookUpdate.self,
            HookSecretCommand.self, HookDeliveries.self,
            HookTest.self, HookResend.self, HookRemove.self,
        ]
    )

    static let columns = ["id", "url", "kinds", "ocn", "state", "madeBy"]
    static let deliveryColumns = ["id", "type", "state", "attempts", "node", "time", "answer"]

    /// Prints a delivery's result, and exits with status 1 if it failed.
    static func show(_ delivery: Model<API.HookDelivery>, _ output: OutputOptions) throws {
        RecordPrinter("id", columns: deliveryColumns, output).show(delivery)
        guard delivery.state == .sent else { throw ExitStatus.refused.code }
    }

    /// Prints a new secret alone on standard output, so that a shell can capture it.
    static func showSecret(of hook: Model<API.Hook>, _ output: OutputOptions) throws {
        guard let secret = hook.secret else {
            Terminal.complain(
                """
                The signing secret was sent in response to an earlier attempt at this request, and can't be shown \
                again. Create a new secret with e164 hook secret.
                """
            )
            StandardOutput.write(line: hook.id)
            throw ExitStatus.unknown.code
        }
        if output.format == .json, !output.quiet {
            StandardOutput.write(line: hook.json.prettyText)
            return
        }
        if !output.quiet { Terminal.say("Signing secret for webhook \(hook.id), shown only once:") }
        StandardOutput.write(line: secret)
    }
}

/// `e164 hook list`.
struct HookList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List webhooks.",
        example: "e164 hook list"
    )

    @OptionGroup var list: PagedListOptions

    func run() async throws { try await list.run(\.hooks.list, id: "id", columns: HookCommand.columns) }
}

/// `e164 hook show`.
struct HookShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a webhook.",
        example: "e164 hook show ab12cdef"
    )

    @Argument(help: "The webhook's ID.")
    var id: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.hooks.show, id, id: "id") }
}

/// `e164 hook remove`.
struct HookRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a webhook.",
        example: "e164 hook remove ab12cdef"
    )

    @Argument(help: "The webhook's ID.")
    var id: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        let question = "Remove webhook \(id)? Its URL will no longer receive events."
        try await options.run(\.hooks.remove, id, id: "id", asking: question)
    }
}
