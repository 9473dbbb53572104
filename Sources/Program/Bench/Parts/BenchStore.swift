import ArgumentParser
import Commands
import Foundation

/// `e164 bench store`.
struct BenchStore: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "store",
        abstract: "Measure how many records per second a node's store can write to this disk.",
        discussion: """
            Writes number records to a temporary store in fixed-size batches, and syncs each batch to disk before \
            starting the next. The benchmark includes all the database rows of each record, but no networking or \
            consensus. The temporary store is deleted afterward.

            Example:
              e164 bench store --batch 1 --batch 64 --batch 1000 --seconds 5
            """
    )

    @Option(help: ArgumentHelp("The number of records to write per disk sync. Can be repeated. [default: 1, 64, 1000]"))
    var batch: [Int] = []

    @Option(help: "How many seconds to test each batch size.")
    var seconds = 5.0

    @Option(help: "The random seed. The same seed generates the same records.")
    var seed: UInt64 = 42

    @Option(help: ArgumentHelp("Where to create the store. [default: a temporary directory]", valueName: "dir"))
    var directory: String?

    @Option(help: "The output format: table, json or csv.")
    var format: OutputFormat = .table

    func validate() throws {
        for size in batch where !(1...10_000).contains(size) {
            throw ValidationError("--batch must be from 1 to 10000")
        }
        guard (0.1...3_600).contains(seconds) else { throw ValidationError("--seconds must be from 0.1 to 3600") }
    }

    func run() throws {
        do {
            let rows = try (batch.isEmpty ? [1, 64, 1_000] : batch).map { size in
                let result = try StoreBound.measure(
                    in: directory,
                    batch: size,
                    duration: .milliseconds(Int(seconds * 1_000)),
                    seed: seed
                )
                return [
                    "\(size)", "\(result.batches)", String(format: "%.0f", result.recordsPerSecond),
                    MeasuredTable.quantile(0.5, of: result.times), MeasuredTable.quantile(0.99, of: result.times),
                ]
            }
            MeasuredTable(columns: ["batch", "batches", "records_per_second", "p50_ms", "p99_ms"], rows: rows)
                .write(as: format)
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
    }
}
