import ArgumentParser
import Commands
import Foundation

/// `e164 bench scale`.
struct BenchScale: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Measure what a node with so many records costs: to fill, start, ask, and take numbers.",
        discussion: """
            Makes a cluster in a new directory, writes records straight into its stores, starts the nodes, \
            asks the first as e164 bench search does, and takes free numbers in 300 blocks all over it. Prints one line, with \
            the node's own work for one allocation. The directory is removed afterwards.

            Examples:
              e164 bench scale --records 1000000
              e164 bench scale --records 10000000 --seconds 30 --directory /var/tmp/e164-scale --format json
            """
    )

    @Option(help: "Number records.")
    var records = 1_000_000

    @Option(help: "Nodes that have them. They share the files that they start with.")
    var nodes = 1

    @Option(help: "How long to ask, and how long to take numbers.")
    var seconds = 10.0

    @Option(help: "Connections at the same time: two that ask, and so many that take numbers.")
    var connections = 16

    @Option(help: "The same seed makes the same records and asks the same questions.")
    var seed: UInt64 = 42

    @Flag(help: "Keep the directory, and print the nodes' addresses and an API key too: for further measurements.")
    var keep = false

    @OptionGroup var options: SampleNodeOptions

    private var load: MixedLoad { MixedLoad(connections: connections, seconds: seconds, seed: seed) }

    func validate() throws {
        try SampleNodeOptions.check(records: records, upTo: 200_000_000, load)
        guard (1...7).contains(nodes) else { throw ValidationError("--nodes must be from 1 to 7") }
    }

    func run() async throws {
        let folder = options.directory
        try await SampleNode.lend(in: folder, records: records, nodes: nodes, seed: seed, isKept: keep) { node, start in
            try await node.settle()
            let search = try await node.search(MixedLoad(connections: 2, seconds: seconds, seed: seed))
            let medians = search.map(\.p50).sorted()
            let allocation = try await AllocationLoad(
                node: node,
                connections: connections,
                seconds: seconds,
                seed: seed
            ).run()
            let slowest = MeasuredTable.quantile(1, of: search.map(\.p99).sorted())
            let access: [String] = keep ? [node.addresses.joined(separator: " "), node.key, slowest] : []
            MeasuredTable(
                columns: [
                    "records", "fill_s", "disk_MB", "ready_s", "memory_MB", "search_p50_ms", "slowest_search_p50_ms",
                    "allocations", "allocation_us", "allocation_p50_ms", "allocation_p99_ms",
                ] + (keep ? ["address", "api_key", "slowest_search_p99_ms"] : []),
                rows: [
                    [
                        "\(node.sample.records)", String(format: "%.1f", node.fillTime / .seconds(1)),
                        "\(node.diskMegabytes)", String(format: "%.2f", start / .seconds(1)),
                        "\(node.memoryMegabytes)", MeasuredTable.quantile(0.5, of: medians),
                        MeasuredTable.quantile(1, of: medians), "\(allocation.count)",
                        String(format: "%.1f", allocation.microseconds),
                        MeasuredTable.quantile(0.5, of: allocation.times),
                        MeasuredTable.quantile(0.99, of: allocation.times),
                    ] + access
                ]
            ).write(as: options.format)
        }
    }
}
