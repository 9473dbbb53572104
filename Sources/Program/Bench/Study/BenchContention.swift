import ArgumentParser
import Commands
import Foundation
import Simulation

/// `e164 bench contention`.
struct BenchContention: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "contention",
        abstract: "Simulate client latency when all nodes compete for the same number.",
        discussion: """
            Runs five complete replicas on a fault-free simulated network, first with all replicas in one building and \
            then with each in a different region. In the first workload, all nodes try to allocate the same number at \
            the same instant, then move on to the next number. In the second workload, all nodes repeatedly update one \
            number. The simulation takes a few seconds and starts no real nodes.

            Example:
              e164 bench contention --format csv
            """
    )

    @Option(help: "How many requests to measure.")
    var requests = 1_000

    @OptionGroup var study: StudyOptions

    func validate() throws {
        guard (100...100_000).contains(requests) else { throw ValidationError("--requests must be from 100 to 100000") }
    }

    func run() throws {
        var rows: [[String]] = []
        do {
            for (place, map) in [("one building", SiteMap.oneBuilding), ("five regions", .fiveRegions)] {
                for work in ContentionStudy.Work.allCases {
                    let result = try ContentionStudy.run(work, map, requests: requests, seed: study.seed)
                    rows.append([
                        place, work.rawValue, String(format: "%.1f", result.perSecond),
                        String(format: "%.1f", Double(result.median) / 1_000),
                        String(format: "%.1f", Double(result.percentile99) / 1_000),
                    ])
                }
            }
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
        MeasuredTable(columns: ["nodes", "work", "per_second", "p50_ms", "p99_ms"], rows: rows).write(as: study.format)
    }
}
