import ArgumentParser
import Numbering
import RegistryContract

/// `e164 number migrate`.
struct NumberMigrate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "migrate",
        abstract: "Migrate a number inventory from another system, keeping states and dates.",
        discussion: """
            Only system administrators can migrate an inventory. The columns are number, ocn, state, state_until, \
            created_at, ported, ported_from, original_ocn, lock, reference, cnam and the other number fields. Only the \
            number column is required. The command also recognizes the names that other systems use for columns and \
            number states, and you can map the others with --column and --status. A status is never guessed. An NPAC \
            subscription download file needs no header row. In any other file without one, map the columns by \
            position, as in --column 3=number. A carrier can be given by its OCN, its name or its national code.

            A number in another carrier's block is accepted if the file marks it as ported. Numbers that already have \
            a holder are normally left unchanged. However, if a number came from an earlier migration and has not \
            changed since, the number is updated to match the file.

            Importing a newer NPAC file can change the carrier or LRN of previously imported numbers, or delete their \
            routes. An NPAC file never changes a number that was allocated or edited in this registry, and an older \
            file never undoes the changes from a newer one. Don't rename NPAC files, because the dates in their names \
            determine which file is newer.

            \(ImportRun.files)

            After the migration, the command checks that the file and the registry have the same count of numbers for \
            each carrier and number state.

            \(ImportRun.discussion)

            Examples:
              e164 number migrate inventory.csv --dry-run --rejects rejected.csv
              e164 number migrate billing.csv.gz --ocn 9104
              e164 number migrate billing.xlsx --ocn 9104 --column Usage=state --status Parked=reserved
              e164 number migrate ports.csv --country DE --ported --column 1=ocn --column 2=routingNumber --column 3=number
            """
    )

    @Argument(help: ArgumentHelp("The file to import.", valueName: "file"))
    var path: String

    @Option(help: "The carrier to use for rows that have no OCN.")
    var ocn: String?

    @Flag(help: "Count every number as ported, as in a country's list of existing ports.")
    var ported = false

    @OptionGroup var origin: ImportCountryOptions
    @OptionGroup var dryRun: DryRunOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup(title: "Mapping") var mapping: MappingOptions
    @OptionGroup(title: "Import") var options: ImportRunOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard let ocn, OCN(written: ocn) == nil else { return }
        throw ValidationError("--ocn must be 4 digits or letters")
    }

    func run() async throws {
        var run: ImportRun = mapping.run(.migration, path: path, options)
        (run.query.dryRun, run.query.country) = (dryRun.isOn, origin.country)
        (run.query.ocn, run.query.ported) = (ocn.flatMap { OCN(written: $0) }, ported)
        try await run.run(client)
    }
}
