import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// Options shared by commands that act on a port order.
struct PortOrderOptions: ParsableArguments {
    @Argument(help: "The order's ID.")
    var id: String

    @Option(
        name: .customLong("number"),
        help: ArgumentHelp("Apply the command only to this number in the order. Can be repeated.", valueName: "number")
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

    @OptionGroup var options: ChangeOptions

    func validate() throws {
        guard numbers.isEmpty || file == nil else { throw ValidationError("Specify --number or --file, not both.") }
    }

    func refuseNumbers(with flag: String) throws {
        guard numbers.isEmpty, file == nil else {
            throw ValidationError("\(flag) can't be combined with --number or --file.")
        }
    }

    /// Performs the step and prints the order. `body` builds the request from the members that all steps share.
    func run<Input>(
        _ step: KeyPath<PortOrderEndpoints, PortOrderEndpoints.Step<Input>>,
        asking question: String? = nil,
        _ body: (inout Model<Input>, Model<API.PortOrderStep>) -> Void
    ) async throws {
        let chosen = try PortOrderPrinter.numbers(numbers, file, list)
        let shared = Model<API.PortOrderStep> {
            $0.numbers = chosen.isEmpty ? nil : chosen
            $0.remarks = remarks
        }
        try await options.run { client in
            let call = client.v1.portOrders[dynamicMember: step]
            let status = try await options.send(call, id, asking: question) { body(&$0, shared) }
            PortOrderPrinter(output: options.output).show(status)
            if !chosen.isEmpty, let open = status.order.counts?.unanswered, open > 0, !options.output.quiet {
                let outcome =
                    status.order.silence == .approves ? "auto-approved if the order names their account" : "not ported"
                Terminal.say(
                    "Numbers that still await the losing carrier's answer: \(open). Without one, they are \(outcome)."
                )
            }
        }
    }
}

/// `e164 port order approve`.
struct PortOrderApprove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "approve",
        abstract: "Approve a port-out order as the losing carrier, which sends the firm order confirmation (FOC).",
        discussion: """
            If your first approval is for exactly the numbers that match your customer's record, the mismatched ones \
            are rejected. An approval that names no numbers also accepts an earlier date that the gaining carrier has asked for.

            Example:
              e164 port order approve 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10 --matching
            """
    )

    @OptionGroup var order: PortOrderOptions

    @Flag(help: "Approve the numbers that match your customer's record, and reject those that don't.")
    var matching = false

    func validate() throws {
        if matching { try order.refuseNumbers(with: "--matching") }
    }

    func run() async throws { try await Self.approve(order, matching: matching) }

    static func approve(_ order: PortOrderOptions, matching: Bool) async throws {
        var (step, question) = (order, "Approve port-out order \(order.id)?")
        if matching || !order.options.output.quiet {
            try await order.options.client.run { client in
                // A key may be allowed to approve an order without reading it.
                let status =
                    matching
                    ? try await client.v1.portOrders.show(order.id) : try? await client.v1.portOrders.show(order.id)
                if let detail = status?.verdictDetail, matching || status?.verdict?.isMismatch == true {
                    Terminal.say(detail)
                }
                if !matching, let warning = status?.warnings?.first(where: { $0.code == "date-proposed" }) {
                    Terminal.say(warning.detail + " An approval that names no numbers accepts it.")
                }
                guard matching, let status else { return }
                step.numbers = status.numbers.filter { $0.verdict == .match }.map(\.number)
                guard !step.numbers.isEmpty else {
                    throw UsageProblem("No number that awaits your answer matches, so nothing was approved.")
                }
                let rejects = status.verdict?.isMismatch == true && !status.numbers.contains { $0.state == "approved" }
                question =
                    "Approve the matching numbers of port-out order \(order.id)\(rejects ? ", and reject the mismatched ones" : "")?"
            }
        }
        try await step.run(\.approve, asking: question) { $0 = $1 }
    }
}

/// `e164 port order reject`.
struct PortOrderReject: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reject",
        abstract: "Reject some or all numbers in a port-out order, for a permitted cause.",
        discussion: """
            If the order was placed with a PIN, the only permitted causes are number-not-served and not-authorized.

            Example:
              e164 port order reject 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10 --cause not-authorized --number +12125550123
            """
    )

    @OptionGroup var order: PortOrderOptions

    @Option(
        help: ArgumentHelp(
            """
            Before the order is approved, the cause can be \(PortReject.causes) After the order is approved, the cause \
            can be \(PortDispute.causes)
            """,
            valueName: "cause"
        )
    )
    var cause: String

    @Flag(help: "Reject only the numbers that you have not approved.")
    var unanswered = false

    func validate() throws { if unanswered { try order.refuseNumbers(with: "--unanswered") } }

    func run() async throws {
        var step = order
        if unanswered {
            try await order.options.client.run { client in
                let byState = Dictionary(grouping: try await client.v1.portOrders.show(order.id).numbers, by: \.state)
                // After `approve --matching`, they are rejected already, and the node accepts that once more.
                step.numbers = (byState["requested"] ?? byState["rejected"] ?? []).map(\.number)
                guard !step.numbers.isEmpty else {
                    throw UsageProblem("No number awaits your answer, so nothing was rejected.")
                }
            }
        }
        try await step.run(\.reject) {
            $0[text: \.cause] = PortCause.apiName(cause)
            $0.step = $1
        }
    }
}

/// `e164 port order cancel`.
struct PortOrderCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel a port order, or remove numbers from it, as either carrier.",
        example: "e164 port order cancel 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10 --number +12125550123"
    )

    @OptionGroup var order: PortOrderOptions

    func run() async throws {
        try await order.run(\.cancel) { $0 = $1 }
    }
}

/// `e164 port order reschedule`.
struct PortOrderMove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reschedule",
        abstract: "Change a port order's due date.",
        discussion: """
            Once numbers are approved, an earlier date is only a request, and the agreed date stands. The losing carrier \
            accepts it by running this command with the earlier date, and declines it with the agreed one. It can also \
            postpone an order by a few days.

            Example:
              e164 port order reschedule 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10 --due 2027-01-02T22:00-05:00
            """
    )

    @OptionGroup var order: PortOrderOptions

    @Option(help: ArgumentHelp("The new due date and time, with its UTC offset.", valueName: "time"))
    var due: String

    func run() async throws {
        try await order.run(\.reschedule) {
            $0[text: \.dueAt] = due
            $0.step = $1
        }
    }
}
