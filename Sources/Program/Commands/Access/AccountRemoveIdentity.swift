import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 account remove-identity`.
struct AccountRemoveIdentity: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove-identity",
        abstract: "Unlink an account from its single sign-on identity and end all its sessions.",
        discussion: """
            The first time a user logs in with single sign-on, their account is linked to their user ID at the \
            identity provider. Unlink the account if that user ID has changed, for example because the identity \
            provider was reinstalled. The user's next single sign-on login links the account to the new user ID.

            Example:
              e164 account remove-identity jane@carrier-a.example
            """
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String

    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await options.run(\.accounts.forgetIdentity, mail, id: "mail")
    }
}
