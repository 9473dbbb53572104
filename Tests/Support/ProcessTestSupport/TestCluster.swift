import AsyncHTTPClient
import Foundation
import Glibc
import NIOCore
import NIOHTTP1
import Synchronization
import TestTiers

/// Real nodes that run as processes of the built program on loopback. Stops every process that it started.
package final class TestCluster: Sendable {
    package struct Failure: Error, CustomStringConvertible {
        package let description: String

        package init(description: String) { self.description = description }
    }

    /// A node's response.
    package struct Answer: Sendable {
        package let status: Int
        package let json: [String: String]
        package let body: String
    }

    package let directory: String
    package let count: Int
    /// Nodes that may be added.
    package let spares: Int
    package let firstKey: String
    private let isPlain: Bool
    /// The host as it appears in a URL.
    private let host: String
    private let basePort: Int
    private let processes = Mutex<[Int: ChildProcess]>([:])
    /// The library of disk and clock faults that the nodes are started with; see `Tests/Faults/faults.c`.
    package let faults: String?
    /// The folder that `faults` apply to, relative to the node's folder unless it starts with a slash.
    package let disk: String

    /// The program under test: `E164_BINARY`, or else the one that was built with the test runner.
    package static let binary: String =
        ProcessInfo.processInfo.environment["E164_BINARY"]
        ?? URL(fileURLWithPath: CommandLine.arguments[0]).deletingLastPathComponent().path + "/e164"

    /// Makes a cluster; `startAll` starts its nodes.
    ///
    /// `host` is the nodes' address, in brackets for IPv6. If `isPlain` is true, clients use HTTP; otherwise they use
    /// HTTPS with certificates from the cluster's own CA. `faults` is a library to load into each node, and `disk` is
    /// the folder that the faults apply to.
    package init(
        count: Int = 3,
        spares: Int = 0,
        isPlain: Bool = true,
        host: String = "127.0.0.1",
        faults: String? = nil,
        disk: String = "data"
    ) throws {
        self.count = count
        self.spares = spares
        self.isPlain = isPlain
        self.host = host
        self.faults = faults
        self.disk = disk
        directory = FileManager.default.temporaryDirectory.path + "/e164-test-\(UUID().uuidString)"
        basePort = try TestPorts.reserve()
        var arguments = ["cluster", "create", directory, "--fictional-numbers"] + (isPlain ? ["--plain-http"] : [])
        for node in 1...count {
            arguments += ["--node", TestCluster.place(node, at: host, basePort: basePort, of: count + spares)]
        }
        firstKey = try ChildProcess.output(of: [TestCluster.binary] + arguments)
    }

    /// Restores a backup as a new cluster, at the addresses of another cluster.
    package init(restoring backup: String, inPlaceOf old: TestCluster) throws {
        count = old.count
        spares = 0
        isPlain = old.isPlain
        host = old.host
        faults = nil
        disk = "data"
        directory = FileManager.default.temporaryDirectory.path + "/e164-test-\(UUID().uuidString)"
        basePort = old.basePort
        var arguments = ["cluster", "restore", backup, directory, "--fictional-numbers", "--plain-http"]
        for node in 1...count { arguments += ["--node", old.place(node)] }
        firstKey = try ChildProcess.output(of: [TestCluster.binary] + arguments)
    }

    /// The stopped nodes of a release, moved to this cluster's ports.
    package init(_ released: ReleasedCluster) throws {
        count = 3
        spares = 0
        isPlain = true
        host = "127.0.0.1"
        faults = nil
        disk = "data"
        let folder = FileManager.default.temporaryDirectory.path + "/e164-test-\(UUID().uuidString)"
        basePort = try TestPorts.reserve()
        firstKey = try released.unpack(to: folder, basePort: basePort)
        directory = folder
    }

    /// Host and ports as the command line takes them.
    package func place(_ node: Int) -> String {
        TestCluster.place(node, at: host, basePort: basePort, of: count + spares)
    }

    private static func place(_ node: Int, at host: String, basePort: Int, of all: Int) -> String {
        "\(host):\(basePort + all + node - 1):\(basePort + node - 1)"
    }

    package func url(_ node: Int, _ path: String = "") -> String {
        "\(isPlain ? "http" : "https")://\(host):\(basePort + node - 1)\(path)"
    }

    package func log(_ node: Int) -> String {
        FileManager.default.contents(atPath: "\(directory)/node-\(node)/node.log").map {
            String(decoding: $0, as: UTF8.self)
        }
            ?? ""
    }

    /// Appends keys to a node's configuration, for its next start.
    package func configure(_ node: Int, adding keys: String) throws {
        let path: String = "\(directory)/node-\(node)/node.yaml"
        let before: String = try String(contentsOfFile: path, encoding: .utf8)
        try "\(before)\n\(keys)\n".write(toFile: path, atomically: true, encoding: .utf8)
    }

    // MARK: - Processes

    /// Starts nodes, and waits until all running nodes have caught up.
    ///
    /// Pass `program` to run a different program from the one under test.
    package func start(_ nodes: [Int], program: String? = nil) async throws {
        for node in nodes { try launch(node, program: program) }
        try await waitUntilCaughtUp()
    }

    package func startAll() async throws { try await start(Array(1...count)) }

    /// Starts a node without waiting, for a test that wants it to lag, or to fail.
    package func launch(_ node: Int, program: String? = nil) throws {
        let process = try ChildProcess(
            [program ?? TestCluster.binary, "node", "--config", "\(directory)/node-\(node)/node.yaml"],
            log: "\(directory)/node-\(node)/node.log",
            environment: environment(of: node)
        )
        processes.withLock { $0[node] = process }
    }

    package func signal(_ node: Int, _ signal: Int32) { processes.withLock { $0[node] }?.signal(signal) }

    /// Ends a node at once, as a power cut would, and waits until it is gone.
    package func kill(_ node: Int) { end(node, SIGKILL) }

    /// Asks a node to shut down gracefully.
    ///
    /// - Returns: Its exit status, -1 if a signal ended it.
    @discardableResult
    package func stop(_ node: Int) -> Int { end(node, SIGTERM) }

    @discardableResult
    private func end(_ node: Int, _ signal: Int32) -> Int {
        processes.withLock { $0.removeValue(forKey: node) }?.end(signal) ?? 0
    }

    /// Waits until a node has ended by itself.
    ///
    /// - Returns: Its exit status, -1 if a signal ended it.
    package func waitForEnd(_ node: Int) async throws -> Int {
        guard let process = processes.withLock({ $0[node] }) else { return 0 }
        try await wait("node \(node) to end") { process.exitStatus != nil }
        return end(node, SIGKILL)
    }

    package func isRunning(_ node: Int) -> Bool {
        processes.withLock { $0[node] }.map { $0.exitStatus == nil } ?? false
    }

    package func stopAllAndRemove() {
        for node in 1...(count + spares) { kill(node) }
        try? FileManager.default.removeItem(atPath: directory)
    }

    /// Waits only until a node reaches a majority and accepts writes. It may still lag, or lack a link.
    package func waitUntilReady(_ node: Int) async throws {
        try await wait("node \(node) to be ready") {
            (try? await self.call(.GET, node, "/readyz"))?.status == 200
        }
    }

    /// Waits until nodes have caught up with each other, as `scripts/await-cluster` defines it. By default, these are
    /// all nodes that the test has started and not stopped.
    package func waitUntilCaughtUp(_ chosen: [Int]? = nil) async throws {
        let started: [Int] = processes.withLock { $0.keys.sorted() }
        let nodes = chosen ?? started
        var variables = ProcessInfo.processInfo.environment
        variables["E164_NODES"] = nodes.map { url($0) }.joined(separator: ",")
        variables["E164_API_KEY"] = firstKey
        let trust: [String] = isPlain ? [] : ["--ca", "\(directory)/ca.pem"]
        let output = "\(directory)/await-cluster.log"
        let script = try ChildProcess(
            [RepositoryFile.path("scripts/await-cluster"), TestCluster.binary] + trust,
            log: output,
            environment: variables
        )
        defer { script.end(SIGKILL) }
        while script.exitStatus == nil {
            if let node = nodes.first(where: { !isRunning($0) }) {
                throw Failure(description: "node \(node) has exited: \(log(node))")
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        guard script.exitStatus == 0 else {
            throw Failure(description: try String(contentsOfFile: output, encoding: .utf8))
        }
    }

    /// The deadline only ends a test that hangs. How long things take is for the benchmarks to measure.
    package func wait(_ what: String, seconds: Double = 60, until condition: () async throws -> Bool) async throws {
        let deadline = ContinuousClock.now + .seconds(seconds)
        while try await !condition() {
            guard ContinuousClock.now < deadline else {
                throw Failure(description: "waited \(seconds) s for \(what)")
            }
            try await Task.sleep(for: .milliseconds(20))
        }
    }

    /// Runs the command line against some nodes.
    ///
    /// - Returns: Its standard output and standard error, and its exit status.
    package func run(_ arguments: [String], at nodes: [Int], token: String? = nil) async throws -> (
        status: Int32, text: String
    ) {
        let process = Process()
        let output = Pipe()
        process.executableURL = URL(fileURLWithPath: TestCluster.binary)
        process.arguments = arguments + nodes.flatMap { ["--node", url($0, "")] } + ["--api-key", token ?? firstKey]
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output
        process.standardError = output
        return try await withCheckedThrowingContinuation { continuation in
            process.terminationHandler = { process in
                let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
                continuation.resume(returning: (process.terminationStatus, text))
            }
            do { try process.run() } catch { continuation.resume(throwing: error) }
        }
    }

    // MARK: - Requests

    /// Detect a dead node immediately. By default, the library keeps trying to connect until the timeout, so each
    /// request that tries a dead node first would take ten seconds.
    private static let http: HTTPClient = {
        var settings = HTTPClient.Configuration()
        settings.connectionPool.retryConnectionEstablishment = false
        return HTTPClient(eventLoopGroupProvider: .singleton, configuration: settings)
    }()

    package enum Method: String, Sendable { case GET, POST, PATCH, DELETE }

    package func call(
        _ method: Method,
        _ node: Int,
        _ path: String,
        body: String? = nil,
        request: String? = nil,
        contentType: String = "application/json",
        token: String? = nil,
        version: Int? = nil,
        seconds: Int64 = 60
    ) async throws -> Answer {
        var message = HTTPClientRequest(url: url(node, path))
        message.method = .RAW(value: method.rawValue)
        message.headers.add(name: "Authorization", value: "Bearer \(token ?? firstKey)")
        if let request { message.headers.add(name: "Idempotency-Key", value: request) }
        if let version { message.headers.add(name: "If-Match", value: "\"\(version)\"") }
        if let body {
            message.headers.add(name: "Content-Type", value: contentType)
            message.body = .bytes(ByteBuffer(string: body))
        }
        let response = try await TestCluster.http.execute(message, timeout: .seconds(seconds))
        let bytes = try await response.body.collect(upTo: 16 << 20)
        let text = String(buffer: bytes)
        return Answer(status: Int(response.status.code), json: TestCluster.flatten(text), body: text)
    }

    /// Every value of the outermost object as text; objects inside as `outer.inner`.
    private static func flatten(_ text: String) -> [String: String] {
        guard let object = try? JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any] else {
            return [:]
        }
        var flat: [String: String] = [:]
        for (key, value) in object {
            if let inner = value as? [String: Any] {
                for (innerKey, innerValue) in inner { flat["\(key).\(innerKey)"] = "\(innerValue)" }
            } else {
                flat[key] = "\(value)"
            }
        }
        return flat
    }
}
