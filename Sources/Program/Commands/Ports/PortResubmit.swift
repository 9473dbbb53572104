import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port resubmit`.
struct PortResubmit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resubmit",
        abstract: "Resubmit a port request (LSR) after a rejection or conflict.",
        discussion: """
            Give only the details that change. The other details keep their values.

            Examples:
              e164 port resubmit +12125550123
              e164 port resubmit +12125550123 --postal-code 10025
            """
    )

    @OptionGroup var port: PortOptions
    @OptionGroup(title: "Corrected customer service record (CSR) details") var details: PortDetailsOptions
    @OptionGroup(title: PortRoutingOptions.title) var routing: PortRoutingOptions

    func validate() throws {
        guard PortOrOrderOptions.isOrder(port.number) else { return }
        throw ValidationError(
            "To request an order's rejected numbers again, use 'e164 port order place --corrects ID'."
        )
    }

    func run() async throws {
        let routing = try routing.model()
        try await port.run(\.resubmit) {
            $0.details = details.model
            $0.routing = routing
        }
    }
}
