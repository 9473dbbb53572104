import ArgumentParser
import Commands

/// Options shared by the benchmarks that run on a node with sample records.
struct SampleNodeOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Where to create the store. [default: a temporary directory]", valueName: "dir"))
    var directory: String?

    @Option(help: "The output format: table, json or csv.")
    var format: OutputFormat = .table

    /// Validates the limits that these benchmarks share.
    static func check(records: Int, upTo most: Int = 20_000_000, _ load: MixedLoad) throws {
        guard (1_000...most).contains(records) else {
            throw ValidationError("--records must be from 1000 to \(most)")
        }
        guard (1...256).contains(load.connections) else { throw ValidationError("--connections must be from 1 to 256") }
        guard (0.1...3_600).contains(load.seconds) else {
            throw ValidationError("--seconds must be from 0.1 to 3600")
        }
    }
}
