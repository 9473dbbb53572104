import ArgumentParser
import Commands
import Foundation

/// `e164 bench scale`.
struct BenchScale: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Measure data loading, startup, search and allocation times for a given number of records.",
        discussion: """
            Creates a cluster in a new directory, writes records directly to its stores, and starts the nodes. The \
            benchmark then sends the first node the same queries as `e164 bench search`, and allocates available \
            numbers from up to 300 random blocks. Prints one row of results, including the node's CPU time per \
            allocation. The cluster's directory is deleted afterward.

            Examples:
              e164 bench scale --records 1000000
              e164 bench scale --records 10000000 --seconds 30 --directory /var/tmp/e164-scale --format json
            """
    )

    @Option(help: "How many number records to generate.")
    var records = 1_000_000

    @Option(help: "The number of nodes. All nodes start from the same data files.")
    var nodes = 1

    @Option(help: "How many seconds to run each of the two phases (searches and allocations).")
    var seconds = 10.0

    @Option(help: "The number of concurrent connections for allocations. Searches always use two connections.")
    var connections = 16

    @Option(help: "The random seed. The same seed generates the same records and queries.")
    var seed: UInt64 = 42

    @Flag(help: "Keep the cluster's directory for further tests, and also print the node addresses and an API key.")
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
