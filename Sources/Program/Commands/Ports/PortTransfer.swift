import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port transfer`.
struct PortTransfer: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer",
        abstract: "Transfer one of your numbers to another carrier immediately.",
        example: "e164 port transfer +12125550123 --to 073H"
    )

    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var options: ChangeOptions

    @Option(
        help: ArgumentHelp("The gaining carrier, which must have agreed with --subscriber-ports.", valueName: "ocn")
    )
    var to: String

    func run() async throws {
        let question = "Transfer \(number) to \(to)? Its current carrier will lose it."
        try await options.run { client in
            let status = try await options.send(client.v1.ports.handOver, number, asking: question) {
                $0[text: \.ocn] = to
            }
            PortPrinter(output: options.output).show(status)
        }
    }
}
