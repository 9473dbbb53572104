import ArgumentParser
import Foundation
import Numbering
import RegistryContract

/// `e164 area import`.
struct AreaImport: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Import area codes for a whole country, or from a file such as NANPA's NPA report.",
        discussion: """
            The --country option imports area codes from a table that is built into e164. The built-in table lists the \
            area codes in service, with their locations and time zones. The table also has the non-geographic codes \
            that all +1 countries share, such as 800. It follows NANPA's NPA report of \
            \(PublishedTables.areaCodesDate). To add newer area codes, import the current report from nanpa.com.

            A file can have either the same columns as NANPA's NPA report, or the columns npa, status, kind, place, \
            country, latitude, longitude, time_zone and overlay. Only the npa column is required. Area codes that are \
            not in service are skipped.

            \(ImportRun.replacing)

            \(ImportRun.files)

            \(ImportRun.discussion)

            Examples:
              e164 area import --country CA
              e164 area import npa_report.csv
              e164 area import ONB.csv --country DE
            """
    )

    @Argument(help: ArgumentHelp("The file to import.", valueName: "file"))
    var path: String?

    @Option(
        help: ArgumentHelp(
            """
            With a file, the country whose plan describes it, such as DE. Otherwise, open all of a country's area \
            codes. Separate multiple countries with commas. \
            The available countries are \(PublishedTables.countries.joined(separator: " ")).
            """,
            valueName: "code"
        )
    )
    var country: String?

    @OptionGroup var replacement: ReplacementOptions
    @OptionGroup var columns: ListColumnOptions
    @OptionGroup var confirmation: Confirmation
    @OptionGroup(title: "Import") var options: ImportRunOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard path != nil || country != nil else {
            throw ValidationError("Specify either a file or a country, such as --country CA.")
        }
        guard path == nil else { return }
        let unknown = countries.subtracting(PublishedTables.countries).sorted()
        guard unknown.isEmpty, country == nil || !countries.isEmpty else {
            let known = PublishedTables.countries.joined(separator: ", ")
            throw ValidationError(
                """
                The built-in table has no area codes for \(unknown.joined(separator: ", ")). The table covers \
                \(known). For other countries, import a file or use `e164 area add 44-20`.
                """
            )
        }
    }

    private var countries: Set<String> {
        Set((country ?? "").uppercased().split { $0 == "," || $0.isWhitespace }.map(String.init))
    }

    func run() async throws {
        if let path { return try await load(path) }
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("e164-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let table = folder.appendingPathComponent("area-codes.csv")
        try Data(PublishedTables.areaCodesCSV(of: countries)).write(to: table)
        try await load(table.path)
    }

    private func load(_ path: String) async throws {
        var run = ImportRun(.areaCodes, path: path, options, columns: columns.column, columns.encoding)
        run.query.country = self.path == nil ? nil : country
        (run.query.replace, run.confirmation) = (replacement.replace, replacement.replace ? confirmation : nil)
        try await run.run(client)
    }
}
