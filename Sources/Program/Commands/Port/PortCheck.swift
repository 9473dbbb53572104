import ArgumentParser
import Formats
import RegistryClient

/// `e164 port check`.
struct PortCheck: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Check whether a number is portable and, if not, why.",
        discussion: """
            Changes nothing. The exit status is 1 if the number is not portable.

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
            try PortCheck.show(try await client.portability(number, ocn: ocn), output)
        }
    }

    /// Prints the result, and exits with status 1 if the number is not portable.
    static func show(_ answer: JSONValue, _ output: OutputOptions) throws {
        let isForPeople = output.format == .table
        let shown = isForPeople ? answer.setting("obstacles", .string(PortOrderPrinter.obstacles(answer))) : answer
        RecordPrinter("number", columns: ["number", "isEligible", "obstacles"], output).show(shown)
        if answer["isEligible"] != .bool(true) { throw ExitStatus.refused.code }
    }
}
