import ArgumentParser
import Numbering
import RegistryContract

/// `e164 number import`.
struct NumberImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Make your numbers match a file, such as a billing export.",
        discussion: """
            The header row names the fields, such as number,ocn,cnam,type. Only the number column is required. \
            Available numbers are allocated, and numbers that the carrier already holds are updated. You can import a \
            file from `e164 number export` without editing it. A row can describe a range, in one cell or in From \
            and To columns.

            A blank cell clears the number's stored value unless you pass --keep-blank. A column that the file lacks \
            changes nothing. On a terminal, the command first shows the values that it would overwrite or clear, and \
            asks for confirmation. With --dry-run, it only shows them.

            With --add-customers, the columns customer_name, customer_reference (the account number) and \
            customer_email describe each number's customer. A changed name or email address under the same account \
            number is applied.

            A status column can make a number assigned, suspended, intermediate, reserved or administrative. A \
            disconnected line is released. A number that the file lacks stays as it is, and --absent lists it.

            \(ImportRun.files)

            \(ImportRun.discussion)

            Examples:
              e164 number import numbers.xlsx --dry-run
              e164 number import billing.xlsx --add-customers
              e164 number import numbers.csv --rejects rejected.csv
            """
    )

    @Argument(help: ArgumentHelp("The file to import.", valueName: "file"))
    var path: String

    @Flag(help: "Keep a stored value if its cell is blank, instead of clearing it.")
    var keepBlank = false

    @Flag(help: "Add the customers that the file names, and update those that you have.")
    var addCustomers = false

    @Flag(help: "Expect over a fifth of the rows to release their numbers or move them to other customers.")
    var massChange = false

    @Option(help: ArgumentHelp("Write your numbers in service that the file lacks to this file.", valueName: "file"))
    var absent: String?

    @OptionGroup var customerChange: CustomerChangeOptions
    @OptionGroup var origin: ImportCountryOptions
    @OptionGroup var dryRun: DryRunOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup(title: "Mapping") var mapping: MappingOptions
    @OptionGroup(title: "Import") var options: ImportRunOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        var run: ImportRun = mapping.run(.numbers, path: path, options)
        (run.query.dryRun, run.query.country) = (dryRun.isOn, origin.country)
        (run.query.blankCells, run.query.addCustomers) = (keepBlank ? .keep : .clear, addCustomers)
        run.query.keepReachability = customerChange.keepReachability
        run.query.correctCustomer = customerChange.correctCustomer
        run.query.massChange = massChange ? true : nil
        (run.confirmation, run.absent) = (confirmation, absent)
        try await run.run(client)
    }
}
