import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 port reject`.
struct PortReject: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reject",
        abstract: "Reject a port-out as the losing carrier, for a permitted cause.",
        example: "e164 port reject +12125550123 --cause not-authorized"
    )

    @OptionGroup var port: PortOrOrderOptions

    @Option(help: ArgumentHelp(PortReject.causes, valueName: "cause"))
    var cause: String

    @Option(help: ArgumentHelp("Remarks for the other carrier.", valueName: "text"))
    var remarks: String?

    /// The allowed causes, which are case-insensitive.
    static let causes = PortCause.sentence(of: PortCause.allCases.filter(\.permitsRejection))

    func run() async throws {
        if let order = try port.order(remarks: remarks) {
            return try await order.run(\.reject) {
                $0[text: \.cause] = PortCause.apiName(cause)
                $0.step = $1
            }
        }
        try await port.single().run(\.reject) {
            $0[text: \.cause] = PortCause.apiName(cause)
            $0.remarks = remarks
        }
    }
}

extension PortCause {
    /// The command line's spelling of the rejection cause `notAuthorised`.
    private static let notAuthorizedName = "not-authorized"

    /// Converts a cause from the command line to the API's spelling.
    static func apiName(_ cause: String) -> String {
        cause.lowercased() == notAuthorizedName ? PortCause.notAuthorised.rawValue : cause
    }

    /// Lists causes for help text, such as `general or not-authorized.`
    static func sentence(of causes: [PortCause]) -> String {
        let names = causes.map { $0 == .notAuthorised ? notAuthorizedName : $0.rawValue }
        return names.dropLast().joined(separator: ", ") + " or " + (names.last ?? "") + "."
    }
}
