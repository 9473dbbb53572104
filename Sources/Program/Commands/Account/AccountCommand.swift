import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 account`.
struct AccountCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "account",
        abstract: "Manage user accounts for carriers and the registry.",
        subcommands: [
            AccountList.self, AccountShow.self, AccountAdd.self, AccountUpdate.self, AccountInvite.self,
            AccountPassword.self, AccountRemovePasskeys.self, AccountRemoveIdentity.self, AccountDisable.self,
            AccountEnable.self,
            AccountHistory.self,
        ]
    )

    static let columns = ["mail", "name", "role", "ocn", "verified", "disabled", "lockedUntil", "updatedAt"]
}

/// `e164 account list`.
struct AccountList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the accounts that you manage.",
        discussion: """
            Example:
              e164 account list --role ocnManager
            """
    )

    @Option(help: ArgumentHelp("Filter by role.", valueName: "role"))
    var role: String?

    @Option(help: ArgumentHelp("Filter by carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("Filter by customer.", valueName: "id"))
    var customer: String?

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let pages = client.v1.accounts.list.pages(limit: list.count) {
                $0[text: \.role] = role
                $0[text: \.ocn] = ocn
                $0[text: \.customer] = customer
            }
            try await RecordPrinter("mail", columns: AccountCommand.columns, output).list(pages)
        }
    }
}

/// `e164 account show`.
struct AccountShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show an account.",
        discussion: """
            Example:
              e164 account show jane@carrier-a.example
            """
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let account = try await client.v1.accounts.show(mail)
            RecordPrinter("mail", columns: AccountCommand.columns, output).show(account)
        }
    }
}
