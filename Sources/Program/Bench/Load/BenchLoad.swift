import ArgumentParser
import Commands
import Formats
import Foundation
import NIOSSL
import RegistryClient

/// `e164 bench load`.
struct BenchLoad: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "load",
        abstract: "Run a load test against a cluster and verify every acknowledged write.",
        discussion: """
            The load test permanently allocates numbers, so use a test cluster. Each connection sends one request at a \
            time. A lost request is retried on another node with the same request ID. After the run, every \
            acknowledged number is read back from every node. The exit status is 1 if any number is missing, wrong or \
            allocated twice.

            Examples:
              e164 bench load --demo e164-demo --workload allocate --connections 64 --duration 10s
              e164 bench load --workload bulk --connections 4 --batch 1000 --operations 200 --format json
            """
    )

    @Option(help: "The workload: allocate, bulk, update, read or mixed.")
    var workload: BenchWorkload = .allocate

    @Option(help: "The number of concurrent connections, spread across all nodes.")
    var connections = 64

    @Option(help: ArgumentHelp("How long to run the load test, such as 10s or 2m. [default: 10s]", valueName: "time"))
    var duration: String?

    @Option(help: ArgumentHelp("Stop after this many requests instead of after a duration.", valueName: "count"))
    var operations: Int?

    @Option(help: ArgumentHelp("How many numbers to allocate per order in the bulk workload.", valueName: "count"))
    var batch = 1_000

    @Option(
        name: .customLong("area-code"),
        help: ArgumentHelp(
            """
            Allocate numbers in this area code. Can be repeated. [default: the open area codes in which no carrier \
            holds a block]
            """,
            valueName: "code"
        )
    )
    var areaCodes: [String] = []

    @Option(
        help: ArgumentHelp("Allocate numbers for this carrier. [default: the API key's carrier]", valueName: "ocn")
    )
    var ocn: String?

    @Option(
        help: ArgumentHelp(
            "How many numbers to allocate before an update, read or mixed workload starts.",
            valueName: "count"
        )
    )
    var prepare = 10_000

    @Flag(help: "Read from the node's local replica instead of from a quorum.")
    var local = false

    @Flag(help: "Skip verifying the acknowledged writes.")
    var noCheck = false

    @Option(help: ArgumentHelp("How long to wait for all nodes to catch up during verification.", valueName: "seconds"))
    var bound = 60.0

    @Option(help: "The output format: table, json or csv.")
    var format: OutputFormat = .table

    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard (1...10_000).contains(connections) else { throw ValidationError("--connections must be from 1 to 10000") }
        guard (1...10_000).contains(batch) else { throw ValidationError("--batch must be from 1 to 10000") }
        guard (1...1_000_000).contains(prepare) else { throw ValidationError("--prepare must be from 1 to 1000000") }
        guard duration == nil || operations == nil else {
            throw ValidationError("Specify either --duration or --operations, not both")
        }
        guard (operations ?? 1) > 0 else { throw ValidationError("--operations must be at least 1") }
        guard duration == nil || time != nil else {
            throw ValidationError("--duration must be a time such as 10s, 500ms or 2m")
        }
    }

    /// The duration of the run, or `nil` if it is limited by `--operations`.
    private var time: Duration? {
        guard operations == nil else { return nil }
        let text = duration ?? "10s"
        for (unit, milliseconds) in [("ms", 1.0), ("s", 1_000.0), ("m", 60_000.0)] where text.hasSuffix(unit) {
            return Double(text.dropLast(unit.count)).map { .milliseconds(Int($0 * milliseconds)) }
        }
        return Double(text).map { .milliseconds(Int($0 * 1_000)) }
    }

    func run() async throws {
        var options = client
        if options.apiKey == nil, options.carrier == nil, ocn == nil, options.nodes.isEmpty,
            ProcessInfo.processInfo.environment["E164_API_KEY"] == nil,
            let demo = try? DemoFile.load(from: options.demo ?? DemoFile.defaultDirectory)
        {
            // In a demo, allocate as the first carrier.
            options.carrier = demo.carriers.first?.ocn
        }
        try await options.run { client in
            let report = try await measure(client)
            report.print(format)
            guard report.isGood else { throw ExitStatus.refused.code }
        }
    }

    private func measure(_ client: RegistryClient) async throws -> BenchReport {
        let codes = areaCodes.isEmpty ? try await BenchSetup.freeAreaCodes(client) : areaCodes
        var generator = SystemRandomNumberGenerator()
        let sequence = NumberSequence(
            areaCodes: try codes.map(BenchSetup.nanpCode),
            start: generator.next() >> 16
        )
        let setup = BenchSetup(client: client, sequence: sequence, ocn: ocn)
        let holder = try await setup.holder()
        let prepared = UInt64(workload.needsNumbers ? max(prepare, connections) : 0)
        if prepared > 0 {
            Terminal.say("Allocating \(ProgressText.grouped(Int(prepared))) numbers to prepare the workload.")
            try await setup.take(Int(prepared))
        }
        let plan = BenchPlan(
            workload: workload,
            batch: batch,
            connections: connections,
            prepared: prepared,
            operationLimit: operations.map { UInt64($0) }
        )
        let nodes = try BenchSetup.nodes(client, sequence: sequence, ocn: ocn, readsLocally: local)
        let run = BenchRun(nodes: nodes, plan: plan, timeout: .seconds(30))
        let (tally, elapsed) = await run.run(duration: time) { await BenchLoad.watch(plan) }
        var report = BenchReport(
            workload: workload,
            connections: connections,
            nodes: nodes.count,
            batch: workload == .bulk ? batch : nil,
            tally: tally,
            elapsed: elapsed
        )
        if !noCheck {
            Terminal.say("Verifying the acknowledged writes on every node.")
            let check = BenchCheck(
                client: client,
                sequence: sequence,
                ocn: holder,
                areaCodes: codes,
                bound: .milliseconds(Int(bound * 1_000))
            )
            report.verdict = try await check.run(tally, prepared: 0..<prepared)
        }
        return report
    }

    /// Prints the request rate every second when running in a terminal.
    private static func watch(_ plan: BenchPlan) async {
        guard Terminal.isInteractive else { return }
        var before: UInt64 = 0
        while (try? await Task.sleep(for: .seconds(1))) != nil {
            let now = plan.handedOut
            Terminal.show("\r\u{1B}[K\(ProgressText.grouped(Int(now - before))) requests/s")
            before = now
        }
        Terminal.show("\r\u{1B}[K")
    }
}
