import ArgumentParser
import Commands
import Foundation
import Numbering
import RegistryClient
import RegistryContract

/// `e164 bench port-order`.
struct BenchPortOrder: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "port-order",
        abstract: "Measure how long it takes to check, place, approve and complete a port order.",
        discussion: """
            The benchmark permanently allocates numbers, so use a test cluster and a system administrator's API key. \
            The run takes several minutes, because a port order stops accepting changes one minute before its numbers \
            are ported.

            Example:
              e164 bench port-order --from 9104 --to 073H --demo e164-demo
            """
    )

    @Option(help: "How many numbers to port.")
    var count = 20_000

    @Option(help: ArgumentHelp("The losing carrier.", valueName: "ocn"))
    var from: String

    @Option(help: ArgumentHelp("The gaining carrier.", valueName: "ocn"))
    var to: String

    @Option(help: "The output format: table, json or csv.")
    var format: OutputFormat = .table

    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard (1...PortRecord.maximumCount).contains(count) else {
            throw ValidationError("--count must be from 1 to \(PortRecord.maximumCount)")
        }
    }

    func run() async throws {
        try await client.run { client in
            let codes = try await BenchSetup.freeAreaCodes(client).map(BenchSetup.nanpCode)
            let sequence = NumberSequence(areaCodes: codes, start: .random(in: 0..<1 << 40))
            try await BenchSetup(client: client, sequence: sequence, ocn: from).take(count)
            let numbers = (0..<count).map { "+\(sequence.value(at: UInt64($0)))" }
            // Leave a slow machine enough time to place the order. It must be approved a minute before its due date.
            let dueAt = Date().addingTimeInterval(240).ISO8601Format()
            let orders = client.v1.ports.byID
            func place(dryRun: Bool) async throws -> Model<API.PortInReport> {
                try await client.v1.ports.portIn {
                    $0[text: \.ocn] = to
                    $0.numbers = numbers
                    $0[text: \.dueAt] = dueAt
                    $0.dryRun = dryRun
                }
            }
            var rows: [[String]] = []
            func measure<Value>(_ name: String, _ body: () async throws -> Value) async throws -> Value {
                let begin = ContinuousClock.now
                let value = try await body()
                rows.append([name, String(format: "%.0f", (ContinuousClock.now - begin) / .milliseconds(1))])
                return value
            }
            _ = try await measure("check") { try await place(dryRun: true) }
            let placed = try await measure("order") { try await place(dryRun: false) }
            guard let id = placed.groups.first?.order else {
                throw UsageProblem("some of the numbers could not be added to the port order")
            }
            _ = try await measure("approve") { try await orders.approve(id) }
            let left = (ISO8601DateFormatter().date(from: dueAt) ?? Date()).timeIntervalSinceNow
            try await Task.sleep(for: .seconds(max(left, 0)))
            try await measure("write down") {
                while try await orders.show(id).state != "completed" {
                    try await Task.sleep(for: .milliseconds(50))
                }
            }
            MeasuredTable(columns: ["step", "ms"], rows: rows).write(as: format)
        }
    }
}
