import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port check`.
struct PortCheck: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Check whether a number is portable and, if not, why.",
        discussion: """
            The check makes no changes. The exit status is 1 if the number is not portable.

            Example:
              e164 port check +12125550123 --ocn 073H
            """
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @Option(help: ArgumentHelp("The gaining carrier. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            var answer = try await client.v1.ports.check(number) { $0[text: \.ocn] = ocn }
            if output.format == .table { answer[text: \.obstacles] = PortPrinter.text(answer.obstacles) }
            RecordPrinter("number", columns: ["number", "isEligible", "obstacles"], output).show(answer)

            if !answer.isEligible { throw ExitStatus.refused.code }
        }
    }
}
