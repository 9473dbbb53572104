import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// `e164 port approve`.
struct PortApprove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "approve",
        abstract: "Approve a port-out, which sends the firm order confirmation (FOC), or a request to reverse a port.",
        discussion: """
            If your first approval is for exactly the numbers that match your customer's record, the mismatched ones \
            are rejected. An approval that names no numbers also accepts an earlier date that the gaining carrier has asked for.

            Examples:
              e164 port approve +12125550123
              e164 port approve 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10 --matching
            """
    )

    @OptionGroup var port: PortOptions
    @OptionGroup var selection: PortSelectionOptions

    @Flag(help: "Approve the numbers that match your customer's record, and reject those that don't.")
    var matching = false

    @Option(
        help: ArgumentHelp(
            "Move the port to this earlier date, unless the gaining carrier has chosen one. A past date means at once.",
            valueName: "time"
        )
    )
    var due: String?

    func validate() throws { if matching { try selection.refuseNumbers(with: "--matching") } }

    func run() async throws {
        let warning: String = "Approve reversal \(port.subject)? Its numbers return to the losing carrier."
        guard try await !port.answersReversal(\.approve, asking: warning) else { return }
        var (chosen, question) = (try await selection.model(for: port), "Approve the port-out of \(port.subject)?")
        if matching || !port.options.output.quiet {
            try await port.options.client.run { client in
                // A key may be allowed to approve a port without reading it.
                guard let status = matching ? try await port.show(client) : try? await port.show(client) else { return }
                if let detail = status.verdictDetail, matching || status.verdict?.isMismatch == true {
                    Terminal.say(detail)
                }
                if !matching, let warning = status.warnings?.first(where: { $0.code == "date-proposed" }) {
                    Terminal.say(warning.detail + " An approval that names no numbers accepts it.")
                }
                guard matching, let numbers = status.numbers else { return }
                chosen.numbers = numbers.filter { $0.verdict == .match }.map(\.number)
                guard chosen.numbers != [] else {
                    throw UsageProblem("No number that awaits your answer matches, so nothing was approved.")
                }
                let rejects: Bool = status.verdict?.isMismatch == true && !numbers.contains { $0.state == "approved" }
                question =
                    "Approve the matching numbers of port-out \(port.subject)\(rejects ? ", and reject the mismatched ones" : "")?"
            }
        }
        try await port.run(\.approve, asking: question) { ($0.selection, $0[text: \.dueAt]) = (chosen, due) }
    }
}

/// `e164 port reject`.
struct PortReject: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reject",
        abstract: "Reject all or some numbers of a port-out, for a permitted cause, or a request to reverse a port.",
        example: "e164 port reject +12125550123 --cause not-authorized"
    )

    @OptionGroup var port: PortOptions
    @OptionGroup var selection: PortSelectionOptions

    @Option(
        help: ArgumentHelp(
            """
            Required for a port: \(PortCause.sentence(where: \.permitsRejection)) After your approval, use a cause of \
            'e164 port dispute'. With a PIN: \(PortCause.sentence(where: \.permitsStoppingPIN))
            """,
            valueName: "cause"
        )
    )
    var cause: String?

    @Flag(help: "Reject only the numbers that you have not approved.")
    var unanswered = false

    func validate() throws { if unanswered { try selection.refuseNumbers(with: "--unanswered") } }

    func run() async throws {
        guard try await !port.answersReversal(\.reject) else { return }
        guard let cause else {
            throw ValidationError("Specify --cause: " + PortCause.sentence(where: \.permitsRejection))
        }
        var chosen: Model<API.PortSelection> = try await selection.model(for: port)
        if unanswered {
            try await port.options.client.run { client in
                let byState = Dictionary(grouping: try await port.show(client).numbers ?? [], by: \.state)
                // After `approve --matching`, they are rejected already, and the node accepts that once more.
                chosen.numbers = (byState["requested"] ?? byState["rejected"])?.map(\.number)
                guard chosen.numbers != nil else {
                    throw UsageProblem("No number awaits your answer, so nothing was rejected.")
                }
            }
        }
        try await port.run(\.reject) { ($0.selection, $0[text: \.cause]) = (chosen, PortCause.apiName(cause)) }
    }
}

/// `e164 port dispute`.
struct PortDispute: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dispute",
        abstract: "Dispute a port-out, which pauses it. Disputing one of several numbers rejects that number.",
        example: "e164 port dispute +12125550123 --cause general"
    )

    @OptionGroup var port: PortOptions

    @Option(help: ArgumentHelp(PortCause.sentence(where: \.permitsConflict), valueName: "cause"))
    var cause: String

    @Option(help: ArgumentHelp("Remarks for the other carrier.", valueName: "text"))
    var remarks: String?

    func run() async throws {
        try await port.run(\.dispute) {
            ($0[text: \.cause], $0.selection) = (PortCause.apiName(cause), Model { $0.remarks = remarks })
        }
    }
}

/// `e164 port cancel`.
struct PortCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract:
            "Cancel all or some numbers of a port, as either carrier or their owner, or your request to reverse one.",
        example: "e164 port cancel +12125550123"
    )

    @OptionGroup var port: PortOptions
    @OptionGroup var selection: PortSelectionOptions

    func run() async throws {
        guard try await !port.answersReversal(\.cancel) else { return }
        let chosen: Model<API.PortSelection> = try await selection.model(for: port)
        try await port.run(\.cancel) { $0 = chosen }
    }
}

extension PortCause {
    /// The command line's spelling of the rejection cause `notAuthorised`.
    private static let notAuthorizedName = "not-authorized"

    /// Converts a cause from the command line to the API's spelling.
    fileprivate static func apiName(_ cause: String) -> String {
        cause.lowercased() == notAuthorizedName ? PortCause.notAuthorised.rawValue : cause
    }

    /// Lists causes for help text, such as `general or not-authorized.`
    fileprivate static func sentence(where isPermitted: (PortCause) -> Bool) -> String {
        let names = allCases.filter(isPermitted).map { $0 == .notAuthorised ? notAuthorizedName : $0.rawValue }
        return names.dropLast().joined(separator: ", ") + " or " + (names.last ?? "") + "."
    }
}
