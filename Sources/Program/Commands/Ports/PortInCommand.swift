import ArgumentParser
import FileImport
import Numbering
import NumberingLists
import RegistryClient
import RegistryContract

/// `e164 port in`.
struct PortInCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "in",
        abstract: "Port one number or thousands to your carrier, from any carriers, with or without PINs.",
        discussion: """
            The command groups the numbers by carrier and account, says what will happen to each group and where its calls \
            will go, and places one port for each. If a number is not portable, it places nothing unless you \
            pass --leave-out. The exit status is 1 unless every group was placed, or a dry run found no problem.

            In a file, a PIN follows its number or range, or is in a column named PIN. Other columns can give each \
            number its own routing, where a blank cell means the values of --lrn and --set. The columns Account Number, Account Name, Billing ZIP \
            and Port Date override the options for their rows. To read another heading as one of those, use an option \
            such as --column Konto=account_number.

            --account goes only to the first carrier that has to approve. Use --account-at for the others.

            Examples:
              e164 port in +12125550123 --with-pin
              e164 port in --file numbers.csv --dry-run
              e164 port in --file numbers.csv --name "Example Dental" --account-at 9104=4711 --account-at 6529=B-20 \\
                --set customer="Example Dental" --add-customer
            """
    )

    @Argument(help: ArgumentHelp(NumberArguments.help))
    var numbers: [String] = []

    @Option(
        help: ArgumentHelp("Read the numbers from this file, which can be a table or a plain list.", valueName: "file"),
        completion: .file()
    )
    var file: String?

    @OptionGroup var list: PortFileOptions

    @Flag(name: .customLong("with-pin"), help: "Prompt for the customer's PIN.")
    var withPIN = false

    @Option(
        help: ArgumentHelp("Read the PIN from this file. Use - for standard input.", valueName: "file"),
        completion: .file()
    )
    var pinFile: String?

    @Option(help: ArgumentHelp("The gaining carrier. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("Your own reference, such as a purchase order number.", valueName: "text"))
    var reference: String?

    @OptionGroup(title: "Customer service record (CSR) validation") var details: PortDetailsOptions
    @OptionGroup(title: PortRoutingOptions.title) var routing: PortRoutingOptions

    @Option(help: ArgumentHelp("Remarks for the losing carrier.", valueName: "text"))
    var remarks: String?

    @Flag(help: "Skip numbers that are not portable and port the others.")
    var leaveOut = false

    @Flag(help: "Check the numbers without porting them. The exit status is 1 if any of them is not portable.")
    var dryRun = false

    @Option(
        help: ArgumentHelp(
            "The due date and time with its UTC offset, such as 2026-12-26T22:00-05:00. [default: the earliest]",
            valueName: "time"
        )
    )
    var due: String?

    @Option(help: ArgumentHelp("The account number at one losing carrier. Can be repeated.", valueName: "ocn=text"))
    var accountAt: [String] = []

    @Flag(help: "Add the customer that --set customer=NAME names, unless you have it already.")
    var addCustomer = false

    @Option(help: ArgumentHelp("Your own account number for the new customer.", valueName: "text"))
    var customerReference: String?

    @Flag(help: "Mark the port of a single number as non-simple, which takes longer.")
    var complex = false

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard !numbers.isEmpty || file != nil || withPIN || pinFile != nil else {
            throw ValidationError(
                "Specify phone numbers, --file, or --with-pin to port every number that a customer's PIN covers."
            )
        }
        guard numbers.isEmpty || file == nil else {
            throw ValidationError("Specify phone numbers or --file, not both.")
        }
        guard ListedPINs(numbers.joined(separator: ",")).pins.isEmpty else {
            throw ValidationError(
                "Other users of this machine can see arguments, and one of these is a PIN or too short for a number. Give a PIN with --with-pin or in a file."
            )
        }
        _ = try accounts()
    }

    func run() async throws {
        try await client.run { client in
            let (body, printer) = (try await body(client), PortInPrinter(output: output))
            func send(isDryRun: Bool) async throws -> Model<API.PortInReport> {
                // With the ID of a retry, even the dry run finds the groups that are already placed.
                try await client.v1.ports.portIn(id: request.id) {
                    $0 = body
                    $0.dryRun = isDryRun
                }
            }
            func isRefused(_ report: Model<API.PortInReport>) -> Bool {
                report.groups.isEmpty || report.groups.contains { $0.problem != nil }
                    || !report.notPortable.isEmpty && !leaveOut
            }
            if !dryRun, pinFile != "-" {
                try await confirmation.review("Port these numbers? Their current carriers will lose them.") {
                    let check = try await send(isDryRun: true)
                    guard isRefused(check) else {
                        return PortInPrinter.lines(check) + (check.warnings ?? []).map(\.detail)
                    }
                    printer.show(check, isDryRun: false)
                    throw ExitStatus.refused.code
                }
            }
            let report = try await send(isDryRun: dryRun)
            printer.show(report, isDryRun: dryRun)
            if isRefused(report) || dryRun && !report.notPortable.isEmpty { throw ExitStatus.refused.code }
        }
    }

    private func body(_ client: RegistryClient) async throws -> Model<API.PortInRequest> {
        var body = Model<API.PortInRequest> {
            ($0[text: \.ocn], $0[text: \.dueAt]) = (ocn, due)
            ($0.reference, $0.remarks, $0.leaveOut, $0.simple) = (
                reference, remarks, leaveOut, !complex
            )
            ($0.addCustomer, $0.customerReference) = (addCustomer, customerReference)
            $0.details = details.model
        }
        (body.routing, body.accounts) = (try self.routing.model(), try accounts())
        if !numbers.isEmpty { body.numbers = try NumberArguments.expanded(numbers) }
        if let path = file {
            let listed = ListedPINs(
                try self.list.text(at: path),
                limit: PortRecord.maximumCount,
                mapping: try self.list.mapping()
            )
            if case .tooMany? = listed.problem { throw PortPrinter.tooManyNumbers }
            let (list, routing) = try await self.list.read(
                listed.text,
                from: path,
                for: .portIn(due: due),
                client
            )
            let pins: [PINText?]
            do throws(NumberTexts.Problem) { pins = try listed.pins(of: list) } catch {
                throw FileProblem(error, path: path, advice: "To ignore a column, use --column NAME=ignore.")
            }
            for row in list.examples where dryRun ? !output.quiet : confirmation.hasAudience {
                Terminal.say(TextTable.printable("Line \(row.line): \(row.written) is \(row.result)"))
            }
            (body.numbers, body.numberRouting) = (list.texts, routing)
            if !list.portRows.isEmpty { body.numberDetails = list.portRows.map(Self.model) }
            body.pins = Dictionary(grouping: zip(list.texts, pins), by: \.1).compactMap { pin, rows in
                pin.map { pin in Model { ($0.numbers, $0.pin) = (rows.map(\.0), pin.text) } }
            }
        }
        if withPIN || pinFile != nil { body.pin = try PortPIN.read(pinFile) }
        return body
    }

    private static func model(_ listed: RoutedNumbers.Row) -> Model<API.NumberDetails> {
        let details = listed.row.details
        return Model {
            ($0.numbers, $0.dueAt) = (listed.numbers, listed.row.due)
            $0.details = Model {
                ($0.name, $0.accountNumber, $0.postalCode) = (details.name, details.accountNumber, details.postalCode)
            }
        }
    }

    private func accounts() throws -> [Model<API.LosingAccount>] {
        try accountAt.map { pair in
            let sides = pair.split(separator: "=", maxSplits: 1).map(String.init)
            guard sides.count == 2, let ocn = OCN(written: sides[0]) else {
                throw ValidationError("--account-at must be a carrier's OCN and an account number, such as 9104=4711.")
            }
            return Model { ($0.losing, $0.accountNumber) = (ocn, sides[1]) }
        }
    }
}
