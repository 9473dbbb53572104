import ArgumentParser
import Commands
import Foundation
import Logging

/// `e164 bench transport`.
struct BenchTransport: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transport",
        abstract: "Measure the node-to-node transport on its own, over loopback.",
        discussion: """
            Connects two peers with mutual TLS, each on its own thread. One peer sends Paxos ACCEPT messages that \
            contain new number records, and the other peer acknowledges them, with the same batching that nodes use. \
            The benchmark involves no consensus or disk I/O. Reports acknowledgments per second, round-trip time, and \
            the CPU time that both peers use per message.

            Example:
              e164 bench transport --in-flight 1 --in-flight 64 --in-flight 1000 --seconds 5
            """
    )

    @Option(
        help: ArgumentHelp(
            "The number of messages in flight at once. Can be repeated. [default: 1, 64, 1000]",
            valueName: "count"
        )
    )
    var inFlight: [Int] = []

    @Option(help: "How many seconds to test each --in-flight value.")
    var seconds = 5.0

    @Option(help: "The random seed. The same seed generates the same records.")
    var seed: UInt64 = 42

    @Option(help: "The output format: table, json or csv.")
    var format: OutputFormat = .table

    func validate() throws {
        for count in inFlight where !(1...8_192).contains(count) {
            throw ValidationError("--in-flight must be from 1 to 8192")
        }
        guard (0.1...3_600).contains(seconds) else { throw ValidationError("--seconds must be from 0.1 to 3600") }
    }

    func run() async throws {
        var logger = Logger(label: "e164") { StreamLogHandler.standardError(label: $0) }
        logger.logLevel = .warning
        do {
            let bound = try TransportBound(seed: seed, logger: logger)
            let results = try await bound.measure(
                inFlight: inFlight.isEmpty ? [1, 64, 1_000] : inFlight,
                each: .milliseconds(Int(seconds * 1_000)),
                logger: logger
            )
            let rows = results.map { result in
                [
                    "\(result.inFlight)", String(format: "%.0f", result.perSecond),
                    MeasuredTable.quantile(0.5, of: result.roundTrips),
                    MeasuredTable.quantile(0.99, of: result.roundTrips),
                    String(format: "%.1f", result.messagesPerFrame),
                    String(
                        format: "%.2f",
                        result.processorTime / .microseconds(1) / Double(max(result.roundTrips.count, 1))
                    ),
                ]
            }
            MeasuredTable(
                columns: ["in_flight", "confirmed_per_second", "p50_ms", "p99_ms", "messages_per_frame", "cpu_us"],
                rows: rows
            ).write(as: format)
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
    }
}
