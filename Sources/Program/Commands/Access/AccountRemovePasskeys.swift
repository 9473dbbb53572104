import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 account remove-passkeys`.
struct AccountRemovePasskeys: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove-passkeys",
        abstract: "Remove a user's lost passkeys and end all their sessions.",
        discussion: """
            The user can enroll a new passkey after logging in with their password.

            Example:
              e164 account remove-passkeys jane@carrier-a.example
            """
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await options.run(\.accounts.removePasskeys, mail, id: "mail")
    }
}
