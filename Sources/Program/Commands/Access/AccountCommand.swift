import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 account`.
struct AccountCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "account",
        abstract: "Manage user accounts for carriers and the registry.",
        subcommands: [
            AccountList.self, AccountShow.self, AccountAdd.self, AccountUpdate.self,
            AccountInvite.self,
            AccountPassword.self, AccountRemovePasskeys.self, AccountRemoveIdentity.self,
            AccountDisable.self,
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
        example: "e164 account list --role ocnManager"
    )

    @Option(help: ArgumentHelp("Filter by role.", valueName: "role"))
    var role: String?

    @Option(help: ArgumentHelp("Filter by carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("Filter by customer.", valueName: "id"))
    var customer: String?

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        try await list.run(\.accounts.list, id: "mail", columns: AccountCommand.columns) {
            $0[text: \.role] = role
            $0[text: \.ocn] = ocn
            $0[text: \.customer] = customer
        }
    }
}

/// `e164 account show`.
struct AccountShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show an account.",
        example: "e164 account show jane@carrier-a.example"
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String

    @OptionGroup var show: ShowOptions

    func run() async throws { try await show.run(\.accounts.show, mail, id: "mail") }
}

extension RegistryClient {
    /// Accounts name a customer only by its ID, and people know it by its reference.
    func id(ofCustomer name: String?) async throws -> String? {
        guard let name, CustomerID(name) == nil else { return name }
        return try await v1.customers.show(name)[text: \.id]
    }
}
