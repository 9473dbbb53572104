import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port routing`.
struct PortRoutingCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "routing",
        abstract: "Change the LRN, SIP addresses, caller name or customer of a pending port-in.",
        discussion: """
            The other fields keep their values, and the port needs no new approval. For a number in a port order, the \
            values override the order's.

            Examples:
              e164 port routing +12125550123 --lrn +13125550000
              e164 port routing +12125550123 --set cnam="JANE DOE" --clear reachability
            """
    )

    @OptionGroup var port: PortOptions
    @OptionGroup(title: PortRoutingOptions.title) var routing: PortRoutingOptions

    func validate() throws {
        guard !routing.isEmpty else { throw ValidationError("Specify what to change with --lrn, --set or --clear.") }
    }

    func run() async throws {
        let changes = try routing.model() ?? Model()
        try await port.run(\.setRouting) { $0 = changes }
    }
}
