import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// Options shared by all history commands.
struct HistoryOptions: ParsableArguments {
    @Flag(help: "Verify the history's hash chain, and exit with status 1 if the chain is broken.")
    var verify = false

    @Option(help: ArgumentHelp("Show only the versions after this version number.", valueName: "version"))
    var after: UInt64 = 0

    @Option(
        help: ArgumentHelp(
            "The maximum number of versions to show. By default, all versions are shown.",
            valueName: "count"
        )
    )
    var limit: Int?

    var request: HistoryRequest { HistoryRequest(verifies: verify, after: after, limit: limit) }

    func validate() throws {
        guard limit ?? 1 > 0 else { throw ValidationError("--limit must be at least 1") }
        guard after < 1 << 59 else { throw ValidationError("--after must be a version number") }
    }
}

/// Prints the versions of a record, and reports whether their hash chain is intact.
struct HistoryPrinter {
    let options: HistoryOptions
    let output: OutputOptions
    /// Default values by field. The table leaves out a field that merely starts with its default.
    var defaults: [String: String] = [:]

    /// Exits with status 1 if the chain was checked and is broken.
    func show(_ history: Model<API.History>) throws {
        print(history)
        if options.limit != nil, let next = history.next {
            Terminal.say("There are more versions. Continue with --after \(next).")
        }
        guard options.verify else { return }
        guard history.verified == true else {
            throw ExitStatus.refused.error(history.flaw ?? "the history could not be verified")
        }
        Terminal.say("The hash chain is intact.")
    }

    private func print(_ history: Model<API.History>) {
        let versions = history.items
        let columns = ["version", "time", "operation", "actor", "role", "node", "changes", "requestId"]
        if output.quiet {
            for version in versions { StandardOutput.write(line: "\(version.version)") }
            return
        }
        let rows = versions.map { version in
            columns.map { column in
                guard column == "changes" else { return RecordPrinter.text(value(column, of: version)) }
                return changes(version).joined(separator: "; ")
            }
        }
        PrintedRows(columns: columns, rows: rows).write(as: output.format, json: history.json)
    }

    /// The members that tell a person more than the stored one: who really acted, and what became of a port.
    private static let clearerMembers = ["actor": "initiator", "role": "initiatorRole", "operation": "portOutcome"]

    private func value(_ column: String, of version: Model<API.HistoryVersion>) -> JSONValue {
        let clearer = output.format == .table ? Self.clearerMembers[column].flatMap { version.json[$0] } : nil
        return clearer ?? version.json[column] ?? .null
    }

    /// The fields that are set in the first version of every record. They are not listed, because they add nothing to
    /// the other columns.
    private static let selfEvident: Set<String> = ["id", "number", "gusi", "created_at"]

    private func changes(_ version: Model<API.HistoryVersion>) -> [String] {
        if version.sealing == true { return ["no change: the registry sealed private data"] }
        let source = version.source.map { ["from \($0)"] } ?? []
        let attempt = version.attempt == true ? ["attempt only"] : []
        let listed = version.changes.filter { !Self.selfEvident.contains($0.field) && !isDefault($0) }
        return source + attempt + Self.erasures(version) + listed.map(\.sentence)
    }

    private func isDefault(_ change: Model<API.HistoryChange>) -> Bool {
        guard output.format == .table, change.old == nil, let value = defaults[change.field] else { return false }
        return change.new == value
    }

    /// Describes the erasures that this version ordered, and the data that was erased from this version.
    private static func erasures(_ version: Model<API.HistoryVersion>) -> [String] {
        let ordered = (version.erases ?? []).map { rule in
            "erases \(rule[text: \.data] ?? "") through version \(rule.throughVersion)"
        }
        return ordered + (version[json: \.erased].map { ["erased: \(RecordPrinter.text($0))"] } ?? [])
    }
}
