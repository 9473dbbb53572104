import ArgumentParser
import Commands

/// `e164 bench`.
///
/// This command has no options of its own, because it would shadow subcommand options with the same name.
package struct BenchCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "bench",
        abstract: "Benchmark a cluster, a node with many records, or one component of a node.",
        subcommands: [
            BenchLoad.self, BenchSearch.self, BenchPages.self, BenchENUM.self, BenchScale.self, BenchDistance.self,
            BenchContention.self, BenchPortOrder.self, BenchFill.self, BenchStore.self, BenchTransport.self,
            BenchHTTP.self, BenchRoutes.self,
        ],
        defaultSubcommand: BenchLoad.self
    )

    package init() {}

    /// The parser calls this before it runs any subcommand.
    package func validate() {
        guard !BuildKind.isOptimized else { return }
        Terminal.complain("Warning: this program is not optimized. For benchmarks, build one with scripts/build.")
    }
}
