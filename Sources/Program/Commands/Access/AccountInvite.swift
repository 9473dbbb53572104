import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 account invite`.
struct AccountInvite: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invite",
        abstract:
            "Send a user a code for setting a password. A new account's code lasts 3 days, and any other 10 minutes.",
        discussion: """
            If message delivery is not configured, the command prints the invitation code to standard output so that \
            you can give it to the user.

            Examples:
              e164 account invite jane@carrier-a.example
              e164 account invite --number +12125550123
            """
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String?

    @Option(help: ArgumentHelp("Invite the subscriber of this number.", valueName: "number"))
    var number: String?

    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard (mail == nil) != (number == nil) else {
            throw ValidationError("Specify either an email address or --number.")
        }
    }

    func run() async throws {
        try await client.run { client in
            let invite = mail == nil ? client.v1.accounts.inviteSubscriber : client.v1.accounts.invite
            let issued = try await invite(mail ?? number ?? "", id: request.id)
            let end = Problem.plainTime("\(issued.expiresAt)")
            guard let code = issued.code else {
                guard issued.isDelivered else {
                    Terminal.complain("This request was already processed, and its code was shown at that time.")
                    Terminal.say("To get a new code, run the command again without --request-id.")
                    throw ExitStatus.refused.code
                }
                Terminal.say("Code sent. It expires at \(end).")
                return
            }
            Terminal.say("Give this code to the user. It is shown only once and expires at \(end):")
            StandardOutput.write(line: code)
        }
    }
}

/// `e164 account password`.
struct AccountPassword: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "password",
        abstract: "Change your password, request a reset code, or set a password with a code.",
        discussion: """
            Prompts for the new password, or reads it from a file or standard input. Setting a password ends all of \
            the user's sessions.

            Without arguments, the command changes your own password. Use --forgotten to get a reset code, and --code \
            to enter that code or to accept an invitation.

            Examples:
              e164 account password
              e164 account password jane@carrier-a.example --code 7Q4M-K2XD
              e164 account password jane@carrier-a.example --forgotten
              e164 account password --number +12125550123 --forgotten --to email
              e164 account password --number +12125550123 --code 7Q4M-K2XD --password-file new.txt
            """
    )

    @Argument(help: ArgumentHelp("The account's email address.", valueName: "email"))
    var mail: String?

    @Option(help: ArgumentHelp("Set the password of this number's subscriber.", valueName: "number"))
    var number: String?

    @Option(help: ArgumentHelp("The invitation code or password reset code that you received.", valueName: "code"))
    var code: String?

    @Flag(help: "Request a password reset code.")
    var forgotten = false

    @Option(
        help: ArgumentHelp(
            """
            Which of the subscriber's verified contacts receives the reset code: email or telephone. Requires --number.
            """,
            valueName: "contact"
        )
    )
    var to: String?

    @Option(
        help: ArgumentHelp(
            "Read the new password from the first line of this file. Use - for standard input.",
            valueName: "file"
        )
    )
    var passwordFile: String?

    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard mail == nil || number == nil else {
            throw ValidationError("Specify an email address or --number, not both.")
        }
        guard (mail != nil || number != nil) == (code != nil || forgotten) else {
            throw ValidationError("Use --code or --forgotten together with an email address or --number.")
        }
        guard to == nil || (forgotten && number != nil) else {
            throw ValidationError("--to requires --number and --forgotten.")
        }
        guard code == nil || !forgotten else { throw ValidationError("Specify --code or --forgotten, not both.") }
    }

    func run() async throws {
        try await client.run(change: { if code != nil || forgotten { $0.apiKey = nil } }) { client in
            if forgotten {
                return Terminal.say(try await requestCode(client))
            }
            if let code {
                let password = try SecretInput.readNew("New password", file: passwordFile)
                try await reset(client) {
                    $0.code = code
                    $0.password = password
                }
            } else {
                let present = try SecretInput.read("Current password")
                let password = try SecretInput.readNew("New password", file: passwordFile)
                _ = try await client.v1.sessions.changePassword {
                    $0.currentPassword = present
                    $0.password = password
                }
            }
            Terminal.say("Password set. Log in with the new password.")
        }
    }

    /// Returns the node's answer. Only the node that takes the request sends the code, so a node without a provider is not
    /// the last word.
    private func requestCode(_ client: RegistryClient) async throws -> String {
        do {
            return try await reset(client) { _ in }
        } catch ClientError.refused(let problem) where problem.code == ProblemCode.forbidden.rawValue {
            for node in client.configuration.nodes {
                let answer = await client.asking([node]) { one in try? await reset(one) { _ in } }
                if let detail = answer ?? nil { return detail }
            }
            if problem.members["company"] != nil { throw ClientError.refused(problem) }
        }
        Terminal.complain("No code was sent, because none of the nodes can send this kind of message.")
        Terminal.say("Ask a system administrator for a code: e164 account invite \(mail ?? "--number \(number ?? "")")")
        Terminal.say("If no system administrator can log in, see: e164 cluster recover-access --help")
        throw ExitStatus.refused.code
    }

    @discardableResult
    private func reset(_ client: RegistryClient, _ fill: (inout Model<API.PasswordReset>) -> Void) async throws
        -> String
    {
        if let mail { return try await client.v1.accounts.reset(mail, fill).detail }
        return try await client.v1.accounts.resetSubscriber(number ?? "") {
            fill(&$0.reset)
            $0[text: \.to] = to == "email" ? "mail" : to
        }.detail
    }
}
