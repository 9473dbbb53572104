import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 erase`.
struct EraseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "erase",
        abstract: "Erase personal data from a record and its history.",
        discussion: """
            An erasure applies to every node and can't be undone. Existing backups still contain the erased data. Use \
            --dry-run to see what would be erased.
            """,
        subcommands: [EraseNumber.self, EraseCustomer.self, ErasePortOrder.self, EraseAccount.self, EraseHolds.self]
    )
}

/// The options of every `e164 erase` command.
struct EraseOptions: ParsableArguments {
    @Flag(help: "Erase even what is under a legal hold. Only system administrators can.")
    var overrideHold = false

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var write: WriteOptions

    /// Asks whether to erase `what`, erases it and prints the result.
    func run(_ kind: KeyPath<ErasureEndpoints, ErasureEndpoints.Erase>, _ key: String, _ what: String) async throws {
        try await write.run { client in
            // Erasing an account rewrites every record that names its email address.
            let isSlow = kind == \.customer || kind == \.account
            let erase = client.v1.erasure[dynamicMember: kind].adjusted { [overrideHold] in
                if isSlow { ($0.timeout, $0.attemptTimeout) = (.seconds(600), .seconds(600)) }
                $0.overridesHold = overrideHold
            }
            let question = "Erase \(what)\(overrideHold ? ", despite any legal hold" : "")? This can't be undone."
            let delay = isSlow ? "The node is still searching its records for email addresses" : nil
            try await confirmation.review(
                resultOf: erase.request(key, id: write.request.id),
                client,
                asking: question,
                delay: delay
            )
            let report = try await Terminal.explaining(delay: delay) { try await erase(key, id: write.request.id) }
            RecordPrinter("versions", columns: [], write.output).show(report)
            if report.erased.isEmpty { Terminal.say("There is nothing left for you to erase.") }
            if report.remainingVersions > 0 {
                Terminal.say(
                    """
                    Some versions still contain a former owner's data. They belong to other carriers, are kept while a \
                    port can be reversed, or are part of the current owner's history.
                    """
                )
            }
        }
    }
}

/// `e164 erase number`.
struct EraseNumber: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "number",
        abstract: "Erase a number's former subscribers and the details of its finished ports.",
        discussion: """
            The current subscriber's data is kept. A carrier can erase data only from the periods when it held the \
            number, and from ports in which it was the gaining or losing carrier.

            Example:
              e164 erase number +12125550123
            """
    )

    @Argument(help: "The telephone number.")
    var number: String

    @OptionGroup var options: EraseOptions

    func run() async throws {
        try await options.run(
            \.number,
            number,
            "the former subscribers of \(number) and the details of its finished ports"
        )
    }
}

/// `e164 erase customer`.
struct EraseCustomer: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "customer",
        abstract: "Erase a removed customer and its closed accounts.",
        discussion: """
            You must remove the customer before you can erase it. To erase personal data from the customer's former \
            numbers, use `e164 erase number`.

            Example:
              e164 erase customer 9104-7K4M2XQD
            """
    )

    @Argument(help: "The customer's ID, or your own reference for the customer.")
    var customer: String

    @OptionGroup var options: EraseOptions

    func run() async throws {
        try await options.run(\.customer, customer, "the name, reference, contact and accounts of customer \(customer)")
    }
}

/// `e164 erase port-order`.
struct ErasePortOrder: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "port-order",
        abstract: "Erase the subscriber's details in a finished port order.",
        discussion: """
            The order's carriers, numbers, dates and outcome are kept. Either the gaining or the losing carrier can \
            erase the subscriber's details, which removes them for both carriers.

            Example:
              e164 erase port-order 019c1426-5a7b-7c3d-8e9f-0a1b2c3d4e5f
            """
    )

    @Argument(help: "The port order's ID.")
    var id: String

    @OptionGroup var options: EraseOptions

    func run() async throws {
        try await options.run(\.portOrder, id, "the subscriber's details, reference and remarks of port order \(id)")
    }
}

/// `e164 erase account`.
struct EraseAccount: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "account",
        abstract: "Erase a disabled account, and remove its email address from other records.",
        discussion: """
            You must disable the account before you can erase it. Erasing an account also revokes its API keys. The \
            node searches all its records for the email address, so the command takes longer in a large registry.

            Example:
              e164 erase account jane@carrier.example
            """
    )

    @Argument(help: "The account's email address.")
    var mail: String

    @OptionGroup var options: EraseOptions

    func run() async throws {
        try await options.run(\.account, mail, "the account \(mail), and its email address in every record it changed")
    }
}
