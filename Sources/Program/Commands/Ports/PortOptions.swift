import ArgumentParser
import FileImport
import Numbering
import NumberingLists
import RegistryClient
import RegistryContract

/// Options of every step of a port.
struct PortOptions: ParsableArguments {
    @Argument(help: PortOptions.subjectHelp)
    var subject: String

    @OptionGroup var options: ChangeOptions

    static let subjectHelp: ArgumentHelp = ArgumentHelp(
        "The phone number in any common format, or the ID that 'e164 port queue' lists.",
        valueName: "port"
    )

    static func isID(_ subject: String) -> Bool { Identifier(uuid: subject) != nil }

    static func steps(for subject: String) -> KeyPath<API, PortStepEndpoints> {
        isID(subject) ? \.ports.byID : \.ports.byNumber
    }

    /// Reads a reversal, or returns `nil` if the subject is anything else.
    static func reversal(_ subject: String, _ client: RegistryClient) async -> Model<API.PortReversal>? {
        isID(subject) ? try? await client.v1.portReversals.show(subject) : nil
    }

    func show(_ client: RegistryClient) async throws -> Model<API.PortStatus> {
        try await client.v1[dynamicMember: Self.steps(for: subject).appending(path: \.show)](subject)
    }

    /// Takes the step and prints the port.
    func run<Input>(
        _ step: KeyPath<PortStepEndpoints, PortStepEndpoints.Step<Input>>,
        asking question: String? = nil,
        _ fill: (inout Model<Input>) -> Void = { _ in }
    ) async throws {
        try await options.run { client in
            let call = client.v1[dynamicMember: Self.steps(for: subject).appending(path: step)]
            let status = try await options.send(call, subject, asking: question, fill)
            PortPrinter(output: options.output).show(status)
            guard let open = status.counts?.unanswered, open > 0, open < status.numbers?.count ?? 0,
                !options.output.quiet
            else { return }
            let outcome: String =
                status.silence == .approves ? "auto-approved if the request names their account" : "not ported"
            Terminal.say(
                "Numbers that still await the losing carrier's answer: \(open). Without one, they are \(outcome)."
            )
        }
    }

    /// Answers a request to reverse a port. Returns `false` if the subject is none.
    func answersReversal(
        _ step: KeyPath<PortReversalEndpoints, PortReversalEndpoints.Step>,
        asking question: String? = nil
    ) async throws -> Bool {
        var isReversal: Bool = false
        guard Self.isID(subject) else { return false }
        try await options.client.run { isReversal = await Self.reversal(subject, $0) != nil }
        guard isReversal else { return false }
        try await options.run { client in
            let reversal = try await options.send(
                client.v1.portReversals[dynamicMember: step],
                subject,
                asking: question
            )
            try PortReversalCommand.show(reversal, options.output)
        }
        return true
    }
}

/// Options of the steps that can apply to some of a port's numbers.
struct PortSelectionOptions: ParsableArguments {
    @Option(
        name: .customLong("number"),
        help: ArgumentHelp("Apply the command only to this number of the port. Can be repeated.", valueName: "number")
    )
    var numbers: [String] = []

    @Option(
        help: ArgumentHelp("Apply the command only to the numbers in this file.", valueName: "file"),
        completion: .file()
    )
    var file: String?

    @OptionGroup var list: NumberFileOptions

    @Option(help: ArgumentHelp("Remarks for the other carrier.", valueName: "text"))
    var remarks: String?

    func validate() throws {
        guard numbers.isEmpty || file == nil else { throw ValidationError("Specify --number or --file, not both.") }
    }

    func refuseNumbers(with flag: String) throws {
        guard numbers.isEmpty, file == nil else {
            throw ValidationError("\(flag) can't be combined with --number or --file.")
        }
    }

    func model(for port: PortOptions) async throws -> Model<API.PortSelection> {
        var chosen: [String] = try NumberArguments.expanded(numbers)
        if let file {
            try await port.options.client.run { client in
                var reader: NumberFile = try await list.open(file, client)
                chosen = try reader.next(atMost: PortRecord.maximumCount + 1)
            }
            guard !chosen.isEmpty else { throw PortPrinter.noNumbers }
            guard chosen.count <= PortRecord.maximumCount else { throw PortPrinter.tooManyNumbers }
        }
        return Model { ($0.numbers, $0.remarks) = (chosen.isEmpty ? nil : chosen, remarks) }
    }
}
