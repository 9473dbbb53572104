import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 number show`.
struct NumberShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a number's status and holder.",
        discussion: """
            By default, the command reads the number's record from a majority of the nodes. Fields that you don't have \
            permission to see are omitted.

            Examples:
              e164 number show "+1 212 555 0123"
              e164 number show 12125550123 --format json
              e164 number show 12125550123 --as-of 2026-01-31
            """
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @Flag(help: "Read from one node instead of a majority. The result may be out of date.")
    var local = false

    @Option(
        help: ArgumentHelp(
            "Show the data as it was at this time. A date without a time means the end of that day.",
            valueName: "time"
        )
    )
    var asOf: String?

    @Option(help: ArgumentHelp("Show this version of the record.", valueName: "version"))
    var atVersion: Int?

    @OptionGroup var show: ShowOptions

    func validate() throws {
        guard [local, asOf != nil, atVersion != nil].count(where: { $0 }) <= 1 else {
            throw ValidationError("Use only one of --local, --as-of and --at-version.")
        }
    }

    func run() async throws {
        try await show.run(\.numbers.show, number, id: "number") {
            $0.consistency = local ? .local : nil
            $0[text: \.asOf] = asOf
            $0.version = atVersion
        }
    }
}
