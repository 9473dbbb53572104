import Foundation
import Glibc
import ProcessTestSupport

/// A demo of three nodes in a directory of its own.
final class TestDemo: Sendable {
    /// The working directory for commands. The demo's data is in `e164-demo` below it, as it is for users.
    let directory: String
    let basePort: Int
    private let process: ChildProcess

    /// Starts a demo with extra options. It resumes the demo `earlier`, if that is given.
    init(_ options: [String] = [], resuming earlier: TestDemo? = nil) throws {
        directory =
            earlier?.directory ?? FileManager.default.temporaryDirectory.path + "/e164 guide-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        basePort = try earlier?.basePort ?? TestPorts.reserve()
        let words = [TestCluster.binary, "demo", "--data", directory + "/e164-demo", "--base-port", "\(basePort)"]
        try? FileManager.default.removeItem(atPath: directory + "/.demo-output")
        process = try ChildProcess(words + options, log: directory + "/.demo-output")
    }

    /// What the demo has printed so far.
    var output: String {
        String(decoding: FileManager.default.contents(atPath: directory + "/.demo-output") ?? Data(), as: UTF8.self)
    }

    func waitUntilReady() async throws {
        let deadline = ContinuousClock.now + .seconds(120)
        while !output.contains("Ctrl-C stops") {
            guard process.exitStatus == nil, ContinuousClock.now < deadline else {
                throw TestCluster.Failure(description: "the demo did not start: \(output)")
            }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    /// Stops the demo, which stops its nodes, also those that were brought back by a command.
    func stop() { process.end(SIGTERM) }

    func stopAndRemove() {
        stop()
        try? FileManager.default.removeItem(atPath: directory)
    }
}
