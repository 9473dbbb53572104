import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 changes list`.
struct ChangesList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List changes after a cursor.",
        discussion: """
            Each record appears once, in its latest version. The command prints a cursor to standard error, which you \
            can pass to --after to continue on any node.

            Examples:
              e164 changes list --kind number --limit 20
              e164 changes list --after 00c0ffee00c0ffee-120 --format json
            """
    )

    @Option(
        help: ArgumentHelp(
            "The cursor printed by an earlier run. Pass `latest` to skip all past changes.",
            valueName: "cursor"
        )
    )
    var after: String?

    @Option(
        help: ArgumentHelp(
            "Filter by kind: number, block, areaCode, ocn, apiKey, account or session.",
            valueName: "kind"
        )
    )
    var kind: String?

    @OptionGroup var list: ListOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            var (cursor, isStale): (String?, Bool) = (after, false)
            let pages = client.v1.changes.list.pages(limit: list.count(for: output)) {
                $0.after = after
                $0[text: \.kind] = kind
            }
            try await RecordPrinter("key", columns: ChangesCommand.columns, output).list { body in
                for try await page in pages {
                    page.noteRestart()
                    try body(page.lines)
                    isStale = page.isCurrent == false && !page.hasMore
                    cursor = page.next
                }
            }
            if let cursor { Terminal.say("To continue, use --after \(cursor)") }
            guard isStale else { return }
            throw ExitStatus.unavailable.error("No node is current, so recent changes may be missing from this list.")
        }
    }
}
