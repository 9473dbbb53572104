import ArgumentParser
import RegistryContract

/// `e164 number reserve`.
struct NumberReserve: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reserve",
        abstract: "Reserve an available number.",
        discussion: """
            You can later allocate the reserved number with `e164 number allocate`, or release it with `e164 number \
            release`. If the reservation expires first, the number becomes available again. A reservation lasts up to \
            180 days (45 days for a toll-free number) and can't be extended.

            Example:
              e164 number reserve +12125550123 --days 14
            """
    )

    @Option(help: ArgumentHelp("The carrier to act for. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("The length of the reservation. Defaults to 30 days.", valueName: "days"))
    var days: Int?

    @Option(help: ArgumentHelp("The customer that the number is for.", valueName: "account"))
    var customer: String?

    @OptionGroup var move: MoveOptions

    func run() async throws {
        try await move.run(\.reserve) {
            ($0[text: \.ocn], $0[text: \.customer]) = (ocn, customer)
            if let days { $0.days = days }
        }
    }
}
