import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 contact`.
struct ContactCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "contact",
        abstract: "Manage a subscriber's backup email address and phone number.",
        discussion: """
            A subscriber's backup contacts also receive notices and password reset codes. A new contact is not used \
            until it has been confirmed with a verification code. Only the subscriber and system administrators can \
            verify a contact. For several days after a contact changes, any port that uses a PIN is delayed so that \
            the subscriber has time to stop it.
            """,
        subcommands: [
            ContactShow.self, ContactUpdate.self, ContactVerify.self,
            ContactRemove.self,
        ]
    )

    static func show(_ answer: Model<API.Contacts>, _ output: OutputOptions) {
        RecordPrinter("mail", columns: ["mail", "telephone", "pending"], output).show(answer)
    }
}

/// `e164 contact show`.
struct ContactShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show the contacts of a number's subscriber.",
        example: "e164 contact show +12125550123"
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.contacts.show, number, printing: ContactCommand.show) }
}

/// `e164 contact update`.
struct ContactUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Add or change a subscriber's contact, and send it a code that expires in 10 minutes.",
        discussion: """
            Examples:
              e164 contact update +12125550123 --email jane@example.net
              e164 contact update +12125550123 --telephone +12125550188
              e164 contact update +12125550123 --telephone +12125550188 --voice
            """
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @Option(help: ArgumentHelp("The contact email address.", valueName: "address"))
    var email: String?

    @Option(help: ArgumentHelp("The contact phone number.", valueName: "number"))
    var telephone: String?

    @Flag(help: "Use voice calls instead of SMS.")
    var voice = false

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard (email == nil) != (telephone == nil) else {
            throw ValidationError("Specify either --email or --telephone.")
        }
        guard !voice || telephone != nil else { throw ValidationError("--voice requires --telephone") }
    }

    func run() async throws {
        try await client.run { client in
            let issued = try await client.v1.contacts.create(number, id: request.id) {
                $0 = telephone.map { Model(telephone: $0, isVoice: voice) } ?? Model(mail: email ?? "")
            }
            let end = Problem.plainTime(issued.expiresAt.description)
            Terminal.say("Code sent. It expires at \(end).")
        }
    }
}

/// `e164 contact verify`.
struct ContactVerify: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Verify a contact with the code that was sent to it.",
        example: "e164 contact verify +12125550123 --code 7Q4M-K2XD"
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @Option(help: ArgumentHelp("The verification code that you received.", valueName: "code"))
    var code: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            ContactCommand.show(try await client.v1.contacts.verify(number) { $0.code = code }, output)
        }
    }
}

/// `e164 contact remove`.
struct ContactRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a subscriber's contact.",
        discussion: """
            Examples:
              e164 contact remove +12125550123 email
              e164 contact remove +12125550123 telephone --yes
            """
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @Argument(help: "The contact to remove: email or telephone.")
    var kind: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await options.run { client in
            let question = "Remove the \(kind) contact of \(number)?"
            let path = (number, kind == "email" ? "mail" : kind)
            ContactCommand.show(
                try await options.send(client.v1.contacts.remove, path, asking: question),
                options.output
            )
        }
    }
}
