import Commands
import Foundation
import Node
import RegistryClient

/// A node with sample records, as a process of its own; and its neighbours, which have the same.
final class SampleNode {
    let sample: SampleStore
    let key: String
    /// Of all nodes; the first is the one that is measured.
    let addresses: [String]
    var address: String { addresses[0] }
    /// Where it answers PowerDNS.
    var socket: String { directory + "/node-1/data/enum.sock" }
    /// How long writing the records took.
    let fillTime: Duration
    private let directory: String
    private let configurations: [String]
    private var processes: [NodeProcess] = []
    private var process: NodeProcess? { processes.first }

    /// Makes the node and its records; this takes the time of some ten thousand records a second and more.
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
            bar.show(count: count, countHere: count, fraction: Double(count) / Double(records))
        }
        bar.end()
        fillTime = .now - begin
        Terminal.say(
            "\(ProgressText.grouped(sample.records)) records written in \(bar.elapsed.plainText)."
        )
    }

    /// Makes a node, starts it, lends it, and removes it with everything that belongs to it. Says what went wrong, and ends
    /// with the status that stands for it.
    ///
    /// - Parameters:
    ///   - directory: Must be empty or not exist; `nil` for one among the temporary ones.
    ///   - records: How many.
    ///   - nodes: How many have them, with this one.
    ///   - seed: Of their draws.
    ///   - isKept: Whether the directory stays.
    ///   - measure: Gets the node, and how long it took until it was ready.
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
            Terminal.complain("\(error)")
            throw ExitStatus.refused.code
        }
    }

    private static func firstOfFreePorts(_ count: Int) throws -> Int {
        for _ in 0..<200 {
            let port = Int.random(in: 20_000..<32_000)
            if (port..<port + count).allSatisfy({ LocalPort.isFree($0) }) { return port }
        }
        throw UsageProblem("no port is free")
    }

    /// Starts the node.
    ///
    /// - Returns: How long it took until it was ready.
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
                throw UsageProblem("the node ended: \(end); see \(directory)/node.log")
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        await client.shutdown()
        throw UsageProblem("the node is not ready after a minute; see \(directory)/node.log")
    }

    func makeClient() throws -> RegistryClient {
        var configuration = ClientConfiguration(nodes: [address])
        configuration.apiKey = APIKey(key)
        configuration.connectionsPerNode = 256
        return try RegistryClient(configuration)
    }

    /// Asks for its records in many ways.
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
        while let process = processes.popLast() { Self.stop(process) }
    }

    private static func stop(_ process: NodeProcess) {
        NodeProcess.terminate(process.pid)
        let deadline = ContinuousClock.now + .seconds(10)
        var end = process.reap()
        while end == nil, ContinuousClock.now < deadline {
            usleep(20_000)
            end = process.reap()
        }
        if end == nil {
            Terminal.complain("the node does not stop in good order: killed")
            kill(process.pid, SIGKILL)
            var status: Int32 = 0
            waitpid(process.pid, &status, 0)
        }
    }

    /// What the node has of the machine's memory now.
    var memoryMegabytes: Int {
        guard let process, let data = FileManager.default.contents(atPath: "/proc/\(process.pid)/status") else {
            return 0
        }
        let line = String(decoding: data, as: UTF8.self).split(separator: "\n").first { $0.hasPrefix("VmRSS:") }
        return (line?.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0) / 1_024
    }

    /// What the node's threads have worked since its start, user and system time.
    var processorTime: Duration {
        guard let process, let data = FileManager.default.contents(atPath: "/proc/\(process.pid)/stat") else {
            return .zero
        }
        // The name, in parentheses, may have spaces; user and system time are the 12th and 13th field after it (proc(5)).
        let text = String(decoding: data, as: UTF8.self)
        guard let name = text.lastIndex(of: ")") else { return .zero }
        let fields = text[name...].split(separator: " ")
        guard fields.count > 13, let user = Int(fields[12]), let system = Int(fields[13]) else { return .zero }
        return .seconds(user + system) / sysconf(Int32(_SC_CLK_TCK))
    }

    /// Waits until the node has done what filling left behind: its store goes on with compactions for a while.
    func settle() async throws {
        let end = ContinuousClock.now + .seconds(3_600)
        while ContinuousClock.now < end {
            let before = processorTime
            try await Task.sleep(for: .seconds(2))
            // Comparing registers with the neighbours' never ends, and takes some 6 % of a processor.
            if processorTime - before < .milliseconds(400) { return }
        }
        throw UsageProblem("the node has not come to rest within an hour")
    }

    /// The store's files.
    var diskMegabytes: Int {
        let folder = (configurations[0] as NSString).deletingLastPathComponent + "/data"
        guard let files = FileManager.default.enumerator(atPath: folder) else { return 0 }
        var bytes: UInt64 = 0
        while files.nextObject() != nil { bytes += files.fileAttributes?[.size] as? UInt64 ?? 0 }
        return Int(bytes / 1_000_000)
    }
}
