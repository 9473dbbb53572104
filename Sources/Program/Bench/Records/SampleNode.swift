import Commands
import Formats
import Foundation
import Node
import RegistryClient
import RegistryContract

/// A node with sample records that runs as a separate process, along with any peers that have the same records.
final class SampleNode {
    let sample: SampleStore
    let key: String
    /// The addresses of all nodes. The first one is the node being measured.
    let addresses: [String]
    var address: String { addresses[0] }
    /// The path of the socket that serves PowerDNS.
    var socket: String { directory + "/node-1/data/enum.sock" }
    /// How long writing the records took.
    let fillTime: Duration
    private let directory: String
    private let configurations: [String]
    private var processes: [NodeProcess] = []
    private var process: NodeProcess? { processes.first }

    /// Creates the nodes and writes their records, at tens of thousands of records per second or more.
    init(directory: String, records: Int, nodes count: Int, seed: UInt64) throws {
        let port = try SampleNode.firstOfFreePorts(2 * count)
        let nodes = (0..<count).map {
            ClusterPlan.Node(number: $0 + 1, host: "127.0.0.1", peerPort: port + $0, apiPort: port + count + $0)
        }
        var plan = ClusterPlan(nodes: nodes, usesPlainHTTP: true)
        plan.servesENUM = true
        let created = try ClusterFiles.create(in: directory, plan)
        self.directory = directory
        key = created.firstKey
        configurations = created.configurations
        addresses = nodes.map { "http://127.0.0.1:\($0.apiPort)" }
        let begin = ContinuousClock.now
        var bar = ProgressBar(noun: "records")
        sample = try SampleStore.fill(configurations: configurations, records: records, seed: seed) { count in
            bar.show(count: count, fraction: Double(count) / Double(records))
        }
        bar.end()
        fillTime = .now - begin
        Terminal.say(
            "\(ProgressText.grouped(sample.records)) records written in \(bar.elapsed.plainText)."
        )
    }

    /// Creates and starts a node, passes it to `measure`, then stops it and deletes its files. On failure, prints the
    /// error and throws the exit code.
    ///
    /// - Parameters:
    ///   - directory: A directory that is empty or does not exist, or `nil` for a temporary directory.
    ///   - records: The number of records to generate.
    ///   - nodes: The number of nodes, including the measured one.
    ///   - seed: The seed for generating records.
    ///   - isKept: Whether to keep the directory.
    ///   - measure: Called with the node and the time it took to become ready.
    /// - Throws: `ExitCode`.
    static func lend(
        in directory: String?,
        records: Int,
        nodes: Int = 1,
        seed: UInt64,
        isKept: Bool = false,
        _ measure: (_ node: SampleNode, _ start: Duration) async throws -> Void
    ) async throws {
        let path = directory ?? FileManager.default.temporaryDirectory.path + "/e164-bench-\(UUID().uuidString)"
        do {
            let node = try SampleNode(directory: path, records: records, nodes: nodes, seed: seed)
            defer { if !isKept { try? FileManager.default.removeItem(atPath: path) } }
            defer { node.stop() }
            let start = try await node.start()
            try await measure(node, start)
        } catch {
            throw ExitStatus.refused.error("\(error)")
        }
    }

    private static func firstOfFreePorts(_ count: Int) throws -> Int {
        for _ in 0..<200 {
            let port = Int.random(in: 20_000..<32_000)
            if (port..<port + count).allSatisfy({ LocalPort.isFree($0) }) { return port }
        }
        throw UsageProblem("could not find free ports for the nodes")
    }

    /// Starts the nodes.
    ///
    /// - Returns: How long the first node took to become ready.
    func start() async throws -> Duration {
        let begin = ContinuousClock.now
        for (place, configuration) in configurations.enumerated() {
            let log = directory + (place == 0 ? "/node.log" : "/node-\(place + 1).log")
            processes.append(try NodeProcess.start(configuration: configuration, log: log))
        }
        let client = try makeClient()
        while ContinuousClock.now - begin < .seconds(60) {
            if await client.isReady(0) {
                await client.shutdown()
                return ContinuousClock.now - begin
            }
            if let end = process?.reap() {
                processes.removeFirst()
                throw UsageProblem("the node exited: \(end); see \(directory)/node.log")
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        await client.shutdown()
        throw UsageProblem("the node did not become ready within a minute; see \(directory)/node.log")
    }

    func makeClient() throws -> RegistryClient {
        var configuration = ClientConfiguration(nodes: [address])
        configuration.apiKey = APIKey(key)
        configuration.connectionsPerNode = 256
        return try RegistryClient(configuration)
    }

    /// Runs the search benchmark against the node.
    func search(_ load: MixedLoad) async throws -> [MixedLoad.Row] {
        let client = try makeClient()
        let report: Result<[MixedLoad.Row], any Error>
        do {
            report = .success(try await SearchLoad(sample: sample, client: client).run(load))
        } catch {
            report = .failure(error)
        }
        await client.shutdown()
        return try report.get()
    }

    func stop() {
        while let process = processes.popLast() {
            if !process.stop(within: .seconds(10)) {
                Terminal.complain("the node did not shut down within 10 seconds and was killed")
            }
        }
    }

    /// The node's current resident memory.
    var memoryMegabytes: Int {
        guard let process, let data = FileManager.default.contents(atPath: "/proc/\(process.pid)/status") else {
            return 0
        }
        let line = String(decoding: data, as: UTF8.self).split(separator: "\n").first { $0.hasPrefix("VmRSS:") }
        return (line?.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0) / 1_024
    }

    /// The user and system CPU time that the node has used since it started.
    var processorTime: Duration {
        guard let process, let data = FileManager.default.contents(atPath: "/proc/\(process.pid)/stat") else {
            return .zero
        }
        // The name in parentheses can contain spaces. User and system time are the 12th and 13th fields after it
        // (proc(5)).
        let text = String(decoding: data, as: UTF8.self)
        guard let name = text.lastIndex(of: ")") else { return .zero }
        let fields = text[name...].split(separator: " ")
        guard fields.count > 13, let user = Int(fields[12]), let system = Int(fields[13]) else { return .zero }
        return .seconds(user + system) / sysconf(Int32(_SC_CLK_TCK))
    }

    /// Waits until the node is idle. After it is filled, it counts its numbers, and the store keeps compacting.
    func settle() async throws {
        let end = ContinuousClock.now + .seconds(3_600)
        let client = try makeClient()
        // A report does the counting at full speed, and the next one goes on where a timeout has ended it.
        while ContinuousClock.now < end, (try? await client.v1.reports.utilization({ $0.limit = 1 })) == nil {
            try await Task.sleep(for: .seconds(1))
        }
        await client.shutdown()
        while ContinuousClock.now < end {
            let before = processorTime
            try await Task.sleep(for: .seconds(2))
            // Anti-entropy runs continuously and uses about 6% of a processor.
            if processorTime - before < .milliseconds(400) { return }
        }
        throw UsageProblem("the node did not become idle within an hour")
    }

    /// The total size of the store's files.
    var diskMegabytes: Int {
        let folder = (configurations[0] as NSString).deletingLastPathComponent + "/data"
        guard let files = FileManager.default.enumerator(atPath: folder) else { return 0 }
        var bytes: UInt64 = 0
        while files.nextObject() != nil { bytes += files.fileAttributes?[.size] as? UInt64 ?? 0 }
        return Int(bytes / 1_000_000)
    }
}
