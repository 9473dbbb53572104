import ArgumentParser
import Commands
import Foundation
import Simulation

/// `e164 bench distance`.
struct BenchDistance: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "distance",
        abstract: "Simulate client latency with nodes on four continents.",
        discussion: """
            Runs a complete replica in each of five regions, on a simulated network with published round-trip times \
            and no faults. For comparison, the output also shows the latency of a single-leader design on the same \
            network. The single-leader latency is the client's round trip to the leader, plus the leader's round trip \
            to the nearest majority of nodes. The simulation takes about a second and starts no real nodes.

            Example:
              e164 bench distance --format csv
            """
    )

    @Option(help: "How many phone numbers each region allocates and updates.")
    var numbers = 100

    @OptionGroup var study: StudyOptions

    func validate() throws {
        guard (10...1_000).contains(numbers) else { throw ValidationError("--numbers must be from 10 to 1000") }
    }

    func run() throws {
        let map = SiteMap.fiveRegions
        let results: [DistanceStudy.Result]
        do {
            results = try DistanceStudy.run(map, numbers: numbers, seed: study.seed)
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
        let leader = map.bestLeader
        let rows = map.names.indices.map { site in
            let medians = DistanceStudy.Work.allCases.map { work in
                results.first { $0.site == site && $0.work == work }.map { milliseconds($0.median) } ?? ""
            }
            let ways = [
                map.nearestMajority(of: site), map.change(from: site, leader: leader),
                map.names.indices.map { map.change(from: site, leader: $0) }.max() ?? 0,
            ]
            return [map.names[site]] + medians + ways.map(milliseconds)
        }
        MeasuredTable(
            columns: [
                "site", "first_allocation_ms", "allocation_ms", "first_update_ms", "update_ms", "foreign_update_ms",
                "read_ms",
                "nearest_majority_ms", "best_leader_ms", "worst_leader_ms",
            ],
            rows: rows
        ).write(as: study.format)
        Terminal.say(
            "Medians over \(numbers) numbers per site. Best location for a single leader: \(map.names[leader])."
        )
    }

    private func milliseconds(_ microseconds: UInt64) -> String { String(format: "%.1f", Double(microseconds) / 1_000) }
}
