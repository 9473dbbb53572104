import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// Options of the steps that a single port and a whole order both have.
struct PortOrOrderOptions: ParsableArguments {
    @Argument(help: PortOrOrderOptions.subjectHelp)
    var subject: String

    @OptionGroup var options: ChangeOptions

    static let subjectHelp: ArgumentHelp = ArgumentHelp(
        "The phone number in any common format, or a port order's ID, as 'e164 port queue' lists them.",
        valueName: "port"
    )

    static func isOrder(_ subject: String) -> Bool { Identifier(uuid: subject) != nil }

    /// The options for the order's own command, or `nil` if the subject is a number.
    func order(remarks: String? = nil) throws -> PortOrderOptions? {
        guard Self.isOrder(subject) else { return nil }
        var order = try PortOrderOptions.parse([subject])
        (order.remarks, order.options) = (remarks, options)
        return order
    }

    func single() throws -> PortOptions {
        var port = try PortOptions.parse(["--", subject])
        port.options = options
        return port
    }

    /// Performs a step whose request is the same for both kinds, and prints the port or order.
    func run<Input>(
        _ singleStep: KeyPath<PortEndpoints, PortEndpoints.Step<Input>>,
        _ orderStep: KeyPath<PortOrderEndpoints, PortOrderEndpoints.Step<Input>>,
        asking question: String? = nil,
        _ fill: (inout Model<Input>) -> Void = { _ in }
    ) async throws {
        guard let order = try order() else { return try await single().run(singleStep, asking: question, fill) }
        try await order.run(orderStep, asking: question) { body, _ in fill(&body) }
    }
}
