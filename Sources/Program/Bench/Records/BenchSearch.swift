import ArgumentParser
import Commands
import Foundation
import RegistryClient

/// `e164 bench search`.
struct BenchSearch: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "search",
        abstract: "Measure lists and searches over many records, on a node of their own.",
        discussion: """
            Makes a cluster of one node in a new directory, writes records straight into its store, starts the node, \
            and asks it from several connections. Tells for each kind of question the time until the answer was \
            there, and the node's memory, disk and start. The directory is removed afterwards. With --node, it asks a \
            cluster that e164 bench fill gave as many records.

            Examples:
              e164 bench search --records 1000000
              e164 bench search --records 10000000 --seconds 60 --directory /var/tmp/e164-search --keep
            """
    )

    @Option(help: "Number records.")
    var records = 1_000_000

    @Option(help: "How long to ask.")
    var seconds = 10.0

    @Option(help: "Connections at the same time.")
    var connections = 2

    @Option(help: "The same seed makes the same records and asks the same questions.")
    var seed: UInt64 = 42

    @Option(help: ArgumentHelp("Where to put the store. [default: a directory for temporary files]", valueName: "dir"))
    var directory: String?

    @Flag(help: "Keep the directory.")
    var keep = false

    @Option(help: "How the report is printed: table, json or csv.")
    var format: OutputFormat = .table

    @OptionGroup(title: "Cluster") var client: ClientOptions

    private var load: MixedLoad { MixedLoad(connections: connections, seconds: seconds, seed: seed) }

    func validate() throws { try SampleNodeOptions.check(records: records, load) }

    func run() async throws {
        if client.nodes.isEmpty { return try await searchOwnNode() }
        try await client.run(change: { $0.connectionsPerNode = connections }) { client in
            print(try await SearchLoad(sample: SampleStore(records: records), client: client).run(load))
        }
    }

    private func searchOwnNode() async throws {
        try await SampleNode.lend(in: directory, records: records, seed: seed, isKept: keep) { node, start in
            print(try await node.search(load))
            Terminal.say(
                """
                \(ProgressText.grouped(node.sample.records)) records; ready after \(start.plainText); memory \
                \(node.memoryMegabytes) MB; disk \(node.diskMegabytes) MB, \
                \(node.diskMegabytes * 1_000_000 / max(node.sample.records, 1)) bytes a record with its indexes.
                """
            )
        }
    }

    private func print(_ report: [MixedLoad.Row]) {
        MeasuredTable(
            columns: ["question", "requests", "p50_ms", "p99_ms", "max_ms", "items"],
            rows: report.map { $0.cells + [String(format: "%.1f", $0.amount)] }
        ).write(as: format)
    }
}
