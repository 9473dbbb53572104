import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 account add`.
struct AccountAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Create an account. To let the user set a password, run `e164 account invite` next.",
        discussion: """
            Examples:
              e164 account add jane@carrier-a.example --name "Jane Doe" --ocn 9104
              e164 account add boss@carrier-a.example --name "The Boss" --role ocnManager --ocn 9104
              e164 account add tom@acme.example --name "Tom Roe" --role customer --customer 9104-7K4M2XQD
            """
    )

    @Argument(help: ArgumentHelp("The user's email address.", valueName: "email"))
    var mail: String

    @Option(help: "The user's name.")
    var name: String

    @Option(help: "The role: carrier, ocnManager, systemAdministrator, customer or auditor.")
    var role = "carrier"

    @Option(help: ArgumentHelp("The carrier that the user works for. Defaults to your own carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(
        help: ArgumentHelp(
            "The ID or reference of the user's customer. Use with --role customer.",
            valueName: "customer"
        )
    )
    var customer: String?

    @Flag(help: "Let a carrier's user only read its numbers, customers and ports.")
    var readOnly = false

    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run { client in
            let customer = try await client.id(ofCustomer: customer)
            let record = try await client.v1.accounts.create(id: write.request.id) {
                $0[text: \.mail] = mail
                $0.fields.name = name
                $0.fields[text: \.role] = role
                $0.fields[text: \.ocn] = ocn
                $0.fields[text: \.customer] = customer
                if readOnly { $0.fields.isReadOnly = true }
            }
            RecordPrinter("mail", columns: AccountCommand.columns, write.output).show(record)
        }
    }
}

/// `e164 account update`.
struct AccountUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Change an account's name, role or carrier.",
        example: "e164 account update jane@carrier-a.example --role ocnManager"
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String

    @Option(help: "The user's name.")
    var name: String?

    @Option(help: "The role: carrier, ocnManager, systemAdministrator or auditor.")
    var role: String?

    @Option(
        help: ArgumentHelp(
            "The carrier that the user works for. Pass `none` to clear the account's carrier.",
            valueName: "ocn"
        )
    )
    var ocn: String?

    @Flag(inversion: .prefixedNo, help: "Let a carrier's user only read its numbers, customers and ports.")
    var readOnly: Bool?

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard name != nil || role != nil || ocn != nil || readOnly != nil else {
            throw ValidationError("Specify at least one option to change.")
        }
    }

    func run() async throws {
        try await options.run(\.accounts.update, mail, id: "mail") {
            $0.fields.name = name
            $0.fields[text: \.role] = role
            $0.fields.isReadOnly = readOnly
            $0.fields[json: \.ocn] = ocn == "none" ? .null : .string(ifPresent: ocn)
        }
    }
}

/// `e164 account disable`.
struct AccountDisable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disable",
        abstract: "Disable an account, so that its sessions and API keys stop working.",
        discussion: """
            The command lists the user's API keys and webhooks. To keep a key working, run `e164 key update ID --adopt`. \
            A webhook keeps getting events until you run `e164 hook remove ID`.

            Example:
              e164 account disable jane@carrier-a.example
            """
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        let question = "Disable \(mail)? The user will be logged out everywhere, and their API keys will stop working."
        try await options.run(\.accounts.disable, mail, id: "mail", asking: question)
    }
}

/// `e164 account enable`.
struct AccountEnable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enable",
        abstract: "Enable a disabled account.",
        example: "e164 account enable jane@carrier-a.example"
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String

    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run { client in
            let record = try await client.v1.accounts.enable(mail, id: write.request.id)
            RecordPrinter("mail", columns: AccountCommand.columns, write.output).show(record)
        }
    }
}
