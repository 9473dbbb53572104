import ArgumentParser
import Commands
import Foundation
import Simulation

/// `e164 simulate`.
struct SimulateCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "simulate",
        abstract: "Simulate a cluster with injected faults and check every invariant.",
        discussion: """
            Runs are deterministic: the same seed always produces the same run. Each seed simulates one minute (or \
            --minutes) of lost messages, network partitions, crashes and power failures, followed by recovery. A \
            failing seed is printed with its last events and the command to replay it.

            A scenario is a text file of steps and their expected transcript. See Tests/Scenarios for examples.

            --history runs the simulator's linearizability check on responses recorded from real nodes. Each line has \
            the form register,read|write,began,ended,version, with times in microseconds. scripts/torture writes \
            these files.

            Examples:
              e164 simulate --seed 42
              e164 simulate --seeds 1000 --minutes 5
              e164 simulate --seed 42 --plant ballotReused
              e164 simulate --seeds 100000 --port-orders
              e164 simulate --scenario Tests/Scenarios/two-claims.txt
            """
    )

    @Option(help: "Run one seed and print its report.")
    var seed: UInt64?

    @Option(help: "The number of seeds to run, starting at --first.")
    var seeds: UInt64?

    @Option(help: "The first seed to run.")
    var first: UInt64 = 0

    @Option(help: "Simulated minutes with faults per seed, from 1 to 10080.")
    var minutes: UInt64 = 1

    @Option(help: "The number of seeds to run in parallel. Defaults to one per processor.")
    var jobs: Int = ProcessInfo.processInfo.activeProcessorCount

    @Option(
        help:
            """
            Inject a known bug to confirm that it is detected: \
            \(PlantedBug.allCases.map(\.rawValue).joined(separator: ", ")).
            """
    )
    var plant: String?

    @Flag(help: "Have clients also port numbers by PIN, set PINs and lock numbers.")
    var ports = false

    @Flag(help: "Simulate port orders, with their nodes, carriers and subscribers, instead of clusters.")
    var portOrders = false

    @Option(help: ArgumentHelp("Run a scenario and compare its transcript.", valueName: "file"))
    var scenario: String?

    @Flag(help: "Write the scenario's transcript into its file.")
    var rewrite = false

    @Option(help: ArgumentHelp("Check whether a recorded client history is linearizable.", valueName: "file"))
    var history: String?

    func validate() throws {
        guard [seed != nil, seeds != nil, scenario != nil, history != nil].count(where: { $0 }) == 1 else {
            throw ValidationError("Specify one of --seed N, --seeds N, --scenario FILE or --history FILE.")
        }
        guard (1...10_080).contains(minutes) else { throw ValidationError("--minutes must be from 1 to 10080") }
        guard (1...1_024).contains(jobs) else { throw ValidationError("--jobs must be from 1 to 1024") }
        guard (seeds ?? 0) <= 1_000_000_000, first <= .max / 2 else { throw ValidationError("too many seeds") }
        if let plant, PlantedBug(rawValue: plant) == nil {
            throw ValidationError("There is no planted bug named \(plant). See --help for the list.")
        }
        guard !rewrite || scenario != nil else { throw ValidationError("--rewrite requires --scenario FILE") }
    }

    func run() throws {
        if let scenario {
            try play(scenario)
        } else if let history {
            try judge(history)
        } else if portOrders {
            try runPortOrders()
        } else {
            let run = SimulateRun(
                first: seed ?? first,
                count: seeds ?? 1,
                minutes: minutes,
                plant: plant.flatMap(PlantedBug.init),
                hasPorts: ports,
                jobs: jobs
            )
            if seed != nil { try run.showOne() } else { try run.runAll() }
        }
    }

    private func runPortOrders() throws {
        let first = seed ?? first
        for seed in first..<first + (seeds ?? 1) {
            guard let violation = PortOrderWorld.run(seed: seed) else { continue }
            print("seed \(seed): \(violation)")
            throw ExitCode(1)
        }
        print("\(seeds ?? 1) port orders: in each, the numbers ported together or not at all")
    }

    private func judge(_ path: String) throws {
        let history: RecordedHistory
        do {
            history = try RecordedHistory(String(contentsOfFile: path, encoding: .utf8))
        } catch {
            Terminal.complain("\(path): \(error)")
            throw ExitCode(ExitStatus.usage.rawValue)
        }
        let violations = history.violations
        for (register, operation) in violations {
            print(
                "\(register): a \(operation.isWrite ? "write" : "read") of version \(operation.version) began at "
                    + "\(operation.invoked) us, after a later version was returned"
            )
        }
        let count = history.operations.values.reduce(0) { $0 + $1.count }
        print("\(count) operations on \(history.operations.count) registers, \(violations.count) not linearizable")
        if !violations.isEmpty { throw ExitCode(1) }
    }

    private func play(_ path: String) throws {
        let file = URL(fileURLWithPath: path)
        let expected = try String(contentsOf: file, encoding: .utf8)
        let played = try ScenarioRunner.run(expected)
        print(played, terminator: "")
        if rewrite {
            try played.write(to: file, atomically: true, encoding: .utf8)
        } else if played != expected {
            Terminal.complain("The transcript differs from \(path). Use --rewrite to update the file.")
            throw ExitCode(1)
        }
    }
}
