import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// `e164 changes follow`.
struct ChangesFollow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "follow",
        abstract: "Stream changes until interrupted.",
        discussion: """
            By default, the stream includes only changes made after the command starts. If a node stops responding or \
            is not current, the command continues on another node and may print some changes a second time, with the \
            same version numbers. If no node is current, it says so on standard error and keeps trying. If none \
            responds within --timeout, it exits. With --format json, each line is a JSON object that includes a \
            cursor. To resume the stream later, pass the last cursor to --after. Each line also names the cluster. \
            If that changes, a backup was restored: discard what you have, because its versions will be used again.

            Examples:
              e164 changes follow --kind number
              e164 changes follow --after 00c0ffee00c0ffee-120 --format json | jq .key
            """
    )

    @Option(help: ArgumentHelp("Resume after this cursor.", valueName: "cursor"))
    var after = "latest"

    @Option(
        help: ArgumentHelp(
            "Filter by record type: number, block, areaCode, ocn, apiKey, account or session.",
            valueName: "kind"
        )
    )
    var kind: String?

    @Option(help: ArgumentHelp("Stop after this many changes.", valueName: "count"))
    var count: Int?

    @Option(
        help: ArgumentHelp(
            "How many seconds to wait between polls when there are no new changes.",
            valueName: "seconds"
        )
    )
    var interval = 0.5

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard (0.05...3_600).contains(interval) else {
            throw ValidationError("--interval must be from 0.05 to 3600 seconds")
        }
        guard count.map({ $0 > 0 }) ?? true else { throw ValidationError("--count must be at least 1") }
    }

    func run() async throws {
        // Keep retrying through a temporary cluster outage.
        try await client.run(change: { $0.rounds = 1_000 }) { client in
            var cursor = after
            // Also after a failure, so that the next run misses nothing.
            defer { if cursor != "latest" { Terminal.say("To continue, use --after \(cursor)") } }
            var isFirst = true
            var staleness = Staleness()
            let pages = client.v1.changes.list.pages(limit: count, pollingEvery: .seconds(interval)) {
                $0.after = after
                $0[text: \.kind] = kind
            }
            for try await page in pages {
                page.noteRestart()
                if !page.items.isEmpty {
                    write(page, isFirst: isFirst)
                    isFirst = false
                }
                staleness.note(page)
                cursor = page.next
            }
        }
    }

    private func write(_ page: Model<API.ChangePage>, isFirst: Bool) {
        if output.quiet {
            for change in page.items { StandardOutput.write(line: change.key) }
            return
        }
        let items = page.lines
        guard output.format != .json else {
            for item in items { StandardOutput.write(item.bytes + [0x0A]) }
            return
        }
        let rows = items.map { item in ChangesCommand.columns.map { RecordPrinter.text(item[$0] ?? .null) } }
        PrintedRows(columns: ChangesCommand.columns, rows: rows, withHeader: isFirst)
            .write(as: output.format, json: .array(items))
    }
}

/// Tells the user once when no node is current, and once when that ends.
private struct Staleness {
    /// Shorter spells pass in silence, such as while a node restarts or a load balancer takes one out.
    private static let grace = Duration.seconds(3)

    private var since: ContinuousClock.Instant?
    private var isReported = false

    mutating func note(_ page: Model<API.ChangePage>) {
        if page.isCurrent != false {
            if isReported { Terminal.say("The change feed is current again.") }
            self = Staleness()
        } else if !page.hasMore {
            let start = since ?? .now
            since = start
            guard !isReported, ContinuousClock.now - start >= Self.grace else { return }
            isReported = true
            Terminal.say(
                "No node is current, so new changes may be delayed. Still trying; check `e164 cluster status`."
            )
        }
    }
}
