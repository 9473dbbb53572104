import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 port dispute`.
struct PortDispute: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dispute",
        abstract: "Dispute a port as the losing carrier, which puts the port in the conflict state.",
        example: "e164 port dispute +12125550123 --cause general"
    )

    @OptionGroup var port: PortOptions

    @Option(help: ArgumentHelp(PortDispute.causes, valueName: "cause"))
    var cause: String

    @Option(help: ArgumentHelp("Remarks for the other carrier.", valueName: "text"))
    var remarks: String?

    /// The allowed causes, which are case-insensitive.
    static let causes = PortCause.sentence(of: PortCause.allCases.filter(\.permitsConflict))

    func run() async throws {
        try await port.run(\.dispute) {
            $0[text: \.cause] = PortCause.apiName(cause)
            $0.remarks = remarks
        }
    }
}
