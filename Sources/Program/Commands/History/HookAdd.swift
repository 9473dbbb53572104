import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 hook add`.
struct HookAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Create a webhook. The webhook's signing secret is shown only once.",
        discussion: """
            The command prints only the signing secret to standard output, and everything else to standard error, so a \
            script can capture the secret: secret=$(e164 hook add ...).

            Examples:
              e164 hook add https://carrier.example/events
              e164 hook add https://carrier.example/ports --kind port --kind release
            """
    )

    @Argument(help: "The URL that receives events, such as https://carrier.example/events.")
    var url: String

    @Option(
        name: .customLong("kind"),
        help: ArgumentHelp(
            "An event type to send: allocate, release, port or update. Can be repeated.",
            valueName: "kind"
        )
    )
    var kinds: [String] = []

    @Option(
        help: ArgumentHelp("Send events for this carrier's numbers. Defaults to your own carrier.", valueName: "ocn")
    )
    var ocn: String?

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let hook = try await client.v1.hooks.create(id: request.id) {
                $0.url = url
                $0[json: \.kinds] = kinds.isEmpty ? nil : .array(kinds.map { .string($0) })
                $0[text: \.ocn] = ocn
            }
            try HookCommand.showSecret(of: hook, output)
        }
    }
}

/// `e164 hook secret`.
struct HookSecretCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "secret",
        abstract: "Rotate a webhook's signing secret. The old secret stays valid for 24 hours.",
        example: "e164 hook secret ab12cdef"
    )

    @Argument(help: "The webhook's ID.")
    var id: String

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run { client in
            let rotate = client.v1.hooks.rotateSecret
            try await confirmation.review(rotate, id, id: write.request.id, isDryRun: write.dryRun.isOn)
            guard !write.dryRun.isOn else { return }
            try HookCommand.showSecret(of: try await rotate(id, id: write.request.id), write.output)
        }
    }
}

/// `e164 hook update`.
struct HookUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change a webhook's URL or event types, or pause or resume it.",
        discussion: """
            Events that occur while a webhook is paused are never delivered.

            Examples:
              e164 hook update ab12cdef --kind port
              e164 hook update ab12cdef --state paused
            """
    )

    @Argument(help: "The webhook's ID.")
    var id: String

    @Option(help: "The URL that receives events.")
    var url: String?

    @Option(
        name: .customLong("kind"),
        help: ArgumentHelp(
            "An event type to send: allocate, release, port or update. Can be repeated.",
            valueName: "kind"
        )
    )
    var kinds: [String] = []

    @Option(help: "The webhook's state: active or paused.")
    var state: String?

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard url != nil || !kinds.isEmpty || state != nil else {
            throw ValidationError("Specify at least one option to change.")
        }
    }

    func run() async throws {
        try await options.run(\.hooks.update, id, id: "id") {
            $0.url = url
            $0[json: \.kinds] = kinds.isEmpty ? nil : .array(kinds.map { .string($0) })
            $0[text: \.state] = state
        }
    }
}
