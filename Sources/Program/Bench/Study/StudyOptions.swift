import ArgumentParser
import Commands

/// Options shared by the benchmarks that run in simulated time.
struct StudyOptions: ParsableArguments {
    @Option(help: "The random seed. The same seed gives the same results.")
    var seed: UInt64 = 1

    @Option(help: "The output format: table, json or csv.")
    var format: OutputFormat = .table
}
