import ArgumentParser
import Commands
import RegistryClient

/// `e164 bench fill`.
struct BenchFill: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "fill",
        abstract: "Write sample records into the store of a new single-node cluster.",
        discussion: """
            Use this command to prepare a cluster for a benchmark. It makes a registry as it is after five years: one \
            carrier has a third of the numbers, and there are customers, accounts, tags, finished ports and history in \
            proportion. Records are written directly to the store, which is \
            many times faster than going through a cluster. The node must be new, stopped, and the only node in its \
            cluster. You can add more nodes after the first node has started.

            Example:
              e164 cluster create trial --plain-http --node 127.0.0.1:7441:8441
              e164 bench fill trial/node-1/node.yaml --records 10000000
            """
    )

    @Argument(help: "The node's configuration file.")
    var configuration: String

    @Option(help: "How many number records to generate.")
    var records = 1_000_000

    @Option(help: "The random seed. The same seed generates the same records.")
    var seed: UInt64 = 42

    func validate() throws {
        guard (1_000...200_000_000).contains(records) else {
            throw ValidationError("--records must be from 1000 to 200000000")
        }
    }

    func run() throws {
        var bar = ProgressBar(noun: "records")
        do {
            let sample = try SampleStore.fill(configurations: [configuration], records: records, seed: seed) { count in
                bar.show(count: count, fraction: Double(count) / Double(records))
            }
            bar.end()
            Terminal.say("\(sample.records) records written in \(bar.elapsed.plainText).")
        } catch {
            bar.end()
            throw ExitStatus.refused.error("\(error)")
        }
    }
}
