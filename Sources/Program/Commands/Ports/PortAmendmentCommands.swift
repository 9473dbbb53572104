import ArgumentParser
import NumberingLists
import RegistryClient
import RegistryContract

/// `e164 port remark`.
struct PortRemarkCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "remark",
        abstract: "Ask or tell the other carrier something about a pending or rejected port.",
        discussion: """
            'e164 port show' prints the remarks, and how to reach the other carrier's port desk.

            Example:
              e164 port remark +12125550123 "Which name is on the bill?"
            """
    )

    @OptionGroup var port: PortOptions

    @Argument(help: "One line of up to 500 characters.")
    var text: String

    func run() async throws { try await port.run(\.remark) { $0.text = text } }
}

/// `e164 port correct`.
struct PortCorrect: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "correct",
        abstract: "Correct the details of a port-in, or add the link to its LOA, before it is approved.",
        discussion: """
            The other details keep their values. The losing carrier's time to answer starts over, and a port can be \
            corrected three times.

            Example:
              e164 port correct +12125550123 --account 4711
            """
    )

    @OptionGroup var port: PortOptions
    @OptionGroup(title: "Corrected customer service record (CSR) details") var details: PortDetailsOptions

    func run() async throws { try await port.run(\.correct) { $0.details = details.model } }
}

/// `e164 port reschedule`.
struct PortReschedule: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "reschedule",
        abstract: "Change a port's due date.",
        discussion: """
            After the approval, an earlier date is only a request, and the agreed date stands. The losing carrier \
            accepts it by running this command with the earlier date, and declines it with the agreed one.

            Example:
              e164 port reschedule +12125550123 --due 2027-01-02T22:00-05:00
            """
    )

    @OptionGroup var port: PortOptions

    @Option(help: ArgumentHelp("The new due date and time, with its UTC offset.", valueName: "time"))
    var due: String

    @Option(help: ArgumentHelp("Remarks for the other carrier.", valueName: "text"))
    var remarks: String?

    func run() async throws {
        try await port.run(\.reschedule) { ($0[text: \.dueAt], $0.selection) = (due, Model { $0.remarks = remarks }) }
    }
}

/// `e164 port now`.
struct PortNow: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "now",
        abstract: "Carry out an approved port-in on its due day, without waiting for its time.",
        discussion: """
            'e164 port show' prints the earliest time as portNowFrom. A port that has an ID takes one more minute.

            Example:
              e164 port now +12125550123
            """
    )

    @OptionGroup var port: PortOptions

    func run() async throws {
        try await port.run(
            \.portNow,
            asking: "Port \(port.subject) now? Your switch must be ready for its calls."
        )
    }
}

/// `e164 port resubmit`.
struct PortResubmit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resubmit",
        abstract:
            "Request the numbers of a port-in again that were rejected, expired or canceled, or resume it after a dispute.",
        discussion: """
            Give only the details that change. The numbers of a port that has an ID get a new one.

            Example:
              e164 port resubmit +12125550123 --postal-code 10025
            """
    )

    @OptionGroup var port: PortOptions
    @OptionGroup var selection: PortSelectionOptions

    @Option(
        help: ArgumentHelp(
            "The due date and time, with its UTC offset. [default: the earliest, or the former one]",
            valueName: "time"
        )
    )
    var due: String?

    @OptionGroup(title: "Corrected customer service record (CSR) details") var details: PortDetailsOptions
    @OptionGroup(title: PortRoutingOptions.title) var routing: PortRoutingOptions

    func run() async throws {
        let (common, chosen) = (try routing.model(), try await selection.model(for: port))
        try await port.run(\.resubmit) {
            ($0.details, $0.selection, $0[text: \.dueAt]) = (details.model, chosen, due)
            $0.routing = Model { $0.routing = common }
        }
    }
}

/// `e164 port routing`.
struct PortRoutingCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "routing",
        abstract: "Change the LRN, SIP addresses, caller name or customer of a pending port-in.",
        discussion: """
            The other fields keep their values, and the port needs no new approval. With an ID, the options change the \
            whole port, and a file changes the numbers in it. A number's own values override the port's.

            Examples:
              e164 port routing +12125550123 --set cnam="JANE DOE" --clear reachability
              e164 port routing 0190f3c2-7b1d-7c3a-9d52-6b1c8e4f2a10 --file numbers.csv
            """
    )

    @OptionGroup var port: PortOptions

    @Option(
        help: ArgumentHelp("Read numbers of the port and their own routing from this table.", valueName: "file"),
        completion: .file()
    )
    var file: String?

    @OptionGroup var list: PortFileOptions
    @OptionGroup(title: PortRoutingOptions.title) var routing: PortRoutingOptions

    @Flag(help: "Discard all earlier routing of the port and its numbers first.")
    var replace = false

    func validate() throws {
        guard !routing.isEmpty || file != nil || replace else {
            throw ValidationError("Specify what to change with --lrn, --set, --clear, --file or --replace.")
        }
    }

    func run() async throws {
        let common = try routing.model()
        var own: [Model<API.NumberRoutingDraft>]?
        if let file {
            try await port.options.client.run {
                own = try await list.read(list.text(at: file), from: file, for: .lookUp, $0).routing
            }
            guard own != nil else {
                throw UsageProblem("The file has no LRN, SIP address, caller name or customer column.")
            }
        }
        try await port.run(\.setRouting, asking: replace ? "Discard the earlier routing of port \(port.subject)?" : nil)
        {
            $0.routings = Model { ($0.routing, $0.numberRouting, $0.replaceRouting) = (common, own, replace) }
        }
    }
}
