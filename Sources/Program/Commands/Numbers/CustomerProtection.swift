import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 customer ports`.
struct CustomerPorts: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ports",
        abstract: "List the pending ports of your numbers, as a customer.",
        discussion: """
            Each row shows either one port order, or all the single-number ports to one gaining carrier. Use --format \
            json to see the phone numbers.

            Example:
              e164 customer ports
            """
    )

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let own = try await OwnCustomer(client)
            let columns = ["id", "gaining", "company", "count", "approvedCount", "dueAt", "canStop"]
            RecordPrinter("id", columns: columns, output).show(list: own.overview.items.map(\.json))
            try own.requireWhole()
            if own.overview.items.isEmpty, !output.quiet { Terminal.say("None of your numbers has a pending port.") }
        }
    }
}

/// `e164 customer stop`.
struct CustomerStop: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop",
        abstract: "Stop pending ports of your numbers, as a customer.",
        discussion: """
            Other customers' numbers in the same port order are not affected. The gaining carrier can request the port \
            again unless you lock the numbers. The command covers up to 20,000 numbers and is safe to repeat.

            Examples:
              e164 customer stop
              e164 customer stop 3fa85f64c2d1
            """
    )

    @Argument(help: "The ID of a port from `e164 customer ports`. If omitted, all pending ports are stopped.")
    var port: String?

    @OptionGroup var options: CustomerActionOptions

    func run() async throws {
        try await options.run(\.stopPorts, "Stop the port of", done: "Stopped the port of") { overview in
            overview.items.filter { port == nil || $0.id == port }.reduce(0) { $0 + $1.count }
        } fill: {
            $0.port = port
        }
    }
}

/// `e164 customer lock`.
struct CustomerLock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lock",
        abstract: "Lock all your numbers against porting, as a customer.",
        discussion: """
            Locking your numbers also stops their pending ports and revokes their porting PINs. The command covers \
            up to 20,000 numbers and is safe to repeat.

            Example:
              e164 customer lock
            """
    )

    @OptionGroup var options: CustomerActionOptions

    func run() async throws {
        let effect = "Pending ports will be stopped and PINs will be revoked."
        try await options.run(\.lock, "Lock", done: "Locked", effect: effect, count: { $0.numberCount })
    }
}

/// `e164 customer unlock`.
struct CustomerUnlock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unlock",
        abstract: "Remove your port lock from all your numbers, as a customer.",
        discussion: """
            Locks set by your carrier or the registry stay in place. The command covers up to 20,000 numbers and is \
            safe to repeat.

            Example:
              e164 customer unlock
            """
    )

    @OptionGroup var options: CustomerActionOptions

    func run() async throws {
        let effect = "Other carriers will be able to request ports again."
        try await options.run(\.unlock, "Unlock", done: "Unlocked", effect: effect, count: { $0.lockedCount })
    }
}

/// The options of a command that changes all numbers of the logged-in customer.
struct CustomerActionOptions: ParsableArguments {
    @OptionGroup var dryRun: DryRunOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    /// Asks for confirmation, runs the action, and exits with the status of the worst outcome.
    ///
    /// `verb` begins the question, as in "Lock 53 numbers?", and `effect` follows it. `pastVerb` begins the summary.
    fileprivate func run<Input>(
        _ action: KeyPath<CustomerEndpoints, Endpoint<String, Input, API.CustomerActionReport>>,
        _ verb: String,
        done pastVerb: String,
        effect: String? = nil,
        count: (Model<API.CustomerPorts>) -> Int,
        fill: (inout Model<Input>) -> Void = { _ in }
    ) async throws {
        try await client.run(change: dryRun.apply) { client in
            let own = try await OwnCustomer(client)
            let question = "\(verb) \(OwnCustomer.numbers(count(own.overview)))?" + (effect.map { " " + $0 } ?? "")
            let call = client.v1.customers[dynamicMember: action]
            try await confirmation.review(
                call,
                own.id,
                asking: question,
                id: request.id,
                isDryRun: dryRun.isOn,
                fill
            )
            let report = try await call(own.id, id: request.id, fill)
            let failures = report.failures
            if !output.quiet, !failures.isEmpty || output.format != .table {
                let rows = failures.map { failure in
                    let reason = failure.code == nil ? "" : "\(Problem(item: failure.json))"
                    return [failure.number, failure[text: \.outcome] ?? "", reason]
                }
                PrintedRows(columns: ["number", "outcome", "reason"], rows: rows)
                    .write(as: output.format, json: report.json)
            }
            let done = OwnCustomer.numbers(report.counts.done)
            Terminal.say(dryRun.isOn ? "This would \(verb.lowercased()) \(done)." : "\(pastVerb) \(done).")
            guard !failures.isEmpty else { return try own.requireWhole() }
            let outcomes = Set(failures.map { $0.outcome })
            guard outcomes != [.rejected] else {
                throw ExitStatus.refused.error("the change was rejected for \(OwnCustomer.numbers(failures.count))")
            }
            Terminal.complain("some numbers could not be confirmed; it is safe to run the command again")
            throw outcomes.contains(.unknown) ? ExitStatus.unknown.code : ExitStatus.unavailable.code
        }
    }
}

/// The customer that is logged in, with its totals and pending ports.
private struct OwnCustomer {
    let id: String
    let overview: Model<API.CustomerPorts>

    init(_ client: RegistryClient) async throws {
        guard let id = try await client.v1.sessions.whoAmI().identity.customer else {
            throw ExitStatus.notAllowed.error("this command is for a customer's users; log in with a customer account")
        }
        self.id = id
        overview = try await client.v1.customers.ports(id)
    }

    /// Fails if the customer has more numbers than a request covers.
    func requireWhole() throws {
        guard !overview.isComplete else { return }
        throw ExitStatus.refused.error(
            "Only your first \(overview.numberCount) numbers were examined. Ask your carrier about the others."
        )
    }

    static func numbers(_ count: Int) -> String { count == 1 ? "1 number" : "\(count) numbers" }
}
