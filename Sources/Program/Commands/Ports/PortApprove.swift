import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port approve`.
struct PortApprove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "approve",
        abstract: "Approve a port-out as the losing carrier, which sends the firm order confirmation (FOC).",
        example: "e164 port approve +12125550123 --due 2026-02-01T12:00:00Z"
    )

    @OptionGroup var port: PortOptions

    @Option(
        help: ArgumentHelp(
            "Move the port to this earlier due date. If the date is in the past, the number ports immediately.",
            valueName: "time"
        )
    )
    var due: String?

    func run() async throws {
        try await port.run(\.approve, asking: "Approve the port-out of \(port.number)?") { $0[text: \.dueAt] = due }
    }
}
