import ArgumentParser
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

    @OptionGroup var port: PortOrOrderOptions

    @Argument(help: "One line of up to 500 characters.")
    var text: String

    func run() async throws { try await port.run(\.remark, \.remark) { $0.text = text } }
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

    @OptionGroup var port: PortOrOrderOptions
    @OptionGroup(title: "Corrected customer service record (CSR) details") var details: PortDetailsOptions

    func run() async throws { try await port.run(\.correct, \.correct) { $0.details = details.model } }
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

    @OptionGroup var port: PortOrOrderOptions

    @Option(help: ArgumentHelp("The new due date and time, with its UTC offset.", valueName: "time"))
    var due: String

    func run() async throws {
        guard let order = try port.order() else {
            return try await port.single().run(\.reschedule) { $0[text: \.dueAt] = due }
        }
        try await order.run(\.reschedule) { body, _ in body[text: \.dueAt] = due }
    }
}

/// `e164 port now`.
struct PortNow: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "now",
        abstract: "Carry out an approved port-in on its due day, without waiting for its time.",
        discussion: """
            'e164 port show' prints the earliest time as portNowFrom. A number ports at once, and an order after one minute.

            Example:
              e164 port now +12125550123
            """
    )

    @OptionGroup var port: PortOrOrderOptions

    func run() async throws {
        try await port.run(
            \.portNow,
            \.portNow,
            asking: "Port \(port.subject) now? Your switch must be ready for its calls."
        )
    }
}
