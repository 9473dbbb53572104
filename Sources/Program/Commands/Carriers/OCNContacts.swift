import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// The options that set a carrier's contacts.
struct OCNContactOptions: ParsableArguments {
    @Option(
        name: .customLong("contact"),
        help: ArgumentHelp(
            """
            A contact for port notices, in the form "Name <email> phone". The email address and phone number are \
            optional. Repeat this option for each contact. The contacts that you specify replace all the carrier's \
            existing contacts.
            """,
            valueName: "contact"
        )
    )
    var texts: [String] = []

    @Flag(help: "Remove all contacts. Without contacts, port notices go to the carrier's OCN managers.")
    var noContacts = false

    var isGiven: Bool { noContacts || !texts.isEmpty }

    func validate() throws {
        guard !noContacts || texts.isEmpty else { throw ValidationError("Use --contact or --no-contacts, not both") }
        _ = try values()
    }

    /// The contacts in the API's format, or `nil` to leave the contacts unchanged.
    func values() throws -> [Model<API.CarrierContactDraft>]? {
        isGiven ? try texts.map(Self.contact) : nil
    }

    private static func contact(_ text: String) throws -> Model<API.CarrierContactDraft> {
        let problem = ValidationError(
            "'\(text)' is not a valid contact. Write it as \"Port Desk <ports@carrier-a.example> +12125550100\""
        )
        guard let parts = text.wholeMatch(of: /\s*([^<>]+?)\s*(?:<([^<>]*)>\s*([^<>]*?)\s*)?/) else { throw problem }
        let name = String(parts.1)
        // If only an email address is given, use it as both the name and the address. Otherwise the contact would
        // silently receive no notices.
        let mail = parts.2.map(String.init) ?? (name.contains("@") ? name : "")
        guard mail.isEmpty || MailAddress(mail) != nil else { throw problem }
        return Model {
            $0.name = name
            $0.mail = mail
            $0.telephone = parts.3.flatMap { $0.isEmpty ? nil : String($0) }
        }
    }
}

/// `e164 ocn contacts`.
struct OCNContacts: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "contacts",
        abstract: "List a carrier's contacts.",
        discussion: """
            Contacts with an email address get the carrier's port notices. If no contact has an email address, port \
            notices go to the carrier's OCN managers.

            Example:
              e164 ocn contacts 9104
            """
    )

    @Argument(help: "The OCN, such as 9104 or 073H.")
    var ocn: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            guard let contacts = try await client.v1.carriers.show(ocn).contacts else {
                throw ExitStatus.notAllowed.error(
                    "only the carrier itself and system administrators can see its contacts"
                )
            }
            RecordPrinter("mail", columns: ["name", "mail", "telephone"], output).show(list: contacts.map(\.json))
            if !output.quiet, contacts.allSatisfy({ MailAddress($0.mail) == nil }) {
                Terminal.say("No contact has an email address, so port notices go to the carrier's OCN managers.")
            }
        }
    }
}
