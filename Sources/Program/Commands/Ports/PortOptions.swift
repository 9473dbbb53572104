import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// Options shared by commands that act on one port.
struct PortOptions: ParsableArguments {
    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var options: ChangeOptions

    /// Performs the step and prints the port.
    func run<Input>(
        _ step: KeyPath<PortEndpoints, PortEndpoints.Step<Input>>,
        asking question: String? = nil,
        _ fill: (inout Model<Input>) -> Void = { _ in }
    ) async throws {
        try await options.run { client in
            let call = client.v1.ports[dynamicMember: step]
            let status = try await options.send(call, number, asking: question, fill)
            PortOptions.show(status, options.output)
        }
    }

    /// Prints the port and its number, or the full response in JSON format.
    static func show(_ status: Model<API.PortStatus>, _ output: OutputOptions) {
        let printer = RecordPrinter("number", columns: PortCommand.columns, output)
        guard output.format != .json else { return printer.show(status) }
        // Include the local times, so the reader can see which time zone a deadline is in.
        let extras = ["warnings"] + (output.format == .table ? ["verdict", "verdictDetail"] : [])
        let local = (status.json.members ?? []).filter { $0.name.hasSuffix("Local") || extras.contains($0.name) }
        let routing = status.number.port?.routing
        // The carrier's default LRN would only confuse a reader if the port has its own.
        let hidden = ["routing"] + (output.format == .table && routing?.routingNumber != nil ? ["routingNumber"] : [])
        let members = (row(status.number).members ?? []).filter { !hidden.contains($0.name) }
        printer.show(.object(members + local + (routing?.flattened ?? [])))
        PortConversationPrinter.show(status.conversation, status.otherDesk, output)
    }

    /// Flattens a number and its port into one record.
    static func row(_ number: Model<API.Number>) -> JSONValue {
        let port = number.port?.json.members ?? []
        return .object(
            [.init("number", number[json: \.number] ?? .null), .init("ocn", number[json: \.ocn] ?? .null)] + port
        )
    }
}

extension Model<API.PortFilter> {
    init(isLosing: Bool, isEnded: Bool, ocn: String?) {
        self.init {
            $0.side = isLosing ? .losing : .gaining
            if isEnded { $0.ended = true }
            $0[text: \.ocn] = ocn
        }
    }
}
