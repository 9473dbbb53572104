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

    @OptionGroup var port: PortOrOrderOptions

    @Option(
        help: ArgumentHelp(
            "Move the port to this earlier due date. If the date is in the past, the number ports immediately.",
            valueName: "time"
        )
    )
    var due: String?

    func validate() throws {
        guard due == nil || !PortOrOrderOptions.isOrder(port.subject) else {
            throw ValidationError("--due is only for a number. To change an order's date, use 'e164 port reschedule'.")
        }
    }

    func run() async throws {
        if let order = try port.order() { return try await PortOrderApprove.approve(order, matching: false) }
        let question = "Approve the port-out of \(port.subject)?"
        try await port.single().run(\.approve, asking: question) { $0[text: \.dueAt] = due }
    }
}
