import Foundation
import ProcessTestSupport
import TestTiers
import Testing

/// Imports that stop partway.
@Suite(.serialized, .system, .timeLimit(.minutes(4)))
struct InterruptionTests {
    private static let rows: Int = 300_000

    /// Starts an import, and returns once its first rows are written.
    private func start(_ cluster: TestCluster) async throws -> (command: Process, output: Pipe, file: String) {
        try await cluster.startAll()
        try await cluster.prepare()
        let (file, command, output) = (cluster.directory + "/numbers.csv", Process(), Pipe())
        let rows = (0..<Self.rows).map { "+1212\(2_200_000 + $0),9104" }
        try "number,ocn\n\(rows.joined(separator: "\n"))\n".write(toFile: file, atomically: true, encoding: .utf8)
        command.executableURL = URL(fileURLWithPath: TestCluster.binary)
        command.arguments =
            ["number", "import", file, "--api-key", cluster.firstKey]
            + (1...cluster.count).flatMap { ["--node", cluster.url($0)] }
        (command.standardOutput, command.standardError) = (output, output)
        try command.run()
        try await cluster.wait("some rows to be there") {
            try await cluster.call(.GET, 1, "/v1/numbers/+12122200100").json["ocn"] == "9104"
        }
        return (command, output, file)
    }

    private func end(of command: Process, _ output: Pipe) -> (status: Int32, text: String) {
        let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        command.waitUntilExit()
        return (command.terminationStatus, text)
    }

    private func jobID(_ cluster: TestCluster) async throws -> String {
        String(try #require(try await cluster.call(.GET, 1, "/v1/orders").body.firstMatch(of: /"id":"([^"]+)"/)).1)
    }

    @Test("Ctrl-C stops the job and says how far it got, and the same command finishes the work")
    func stopped() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let (command, output, file) = try await start(cluster)
        command.interrupt()
        let (status, text) = end(of: command, output)
        #expect(status == 130 && text.contains("written") && text.contains("Run the same command to finish"), "\(text)")
        #expect(try await cluster.run(["order", "show", jobID(cluster)], at: [1]).text.contains("canceled"))
        let rest = try await cluster.run(["number", "import", file], at: [1])
        #expect(rest.status == 0 && rest.text.contains("300,000"), "\(rest.text)")
    }

    @Test("If its node dies, the job says so after the restart, and no file is left")
    func died() async throws {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        let (command, output, _) = try await start(cluster)
        let id = try await jobID(cluster)
        kill(command.processIdentifier, SIGKILL)
        cluster.kill(1)
        _ = end(of: command, output)
        try await cluster.start([1])
        let shown = try await cluster.run(["order", "show", id], at: [1]).text
        #expect(
            shown.contains("interrupted") && shown.contains("numbers.csv") && shown.contains("Import the file again"),
            "\(shown)"
        )
        let left = try FileManager.default.subpathsOfDirectory(atPath: cluster.directory)
        #expect(!left.contains { $0.contains("import-") })
    }

    @Test(
        "The command sends the file to another node if the first one stops, and counts each row once",
        arguments: [true, false]
    )
    func failover(isKilled: Bool) async throws {
        let cluster = try TestCluster(count: 3)
        defer { cluster.stopAllAndRemove() }
        let (command, output, _) = try await start(cluster)
        let node = try #require(
            try await cluster.call(.GET, 1, "/v1/imports/" + jobID(cluster)).json["node"].flatMap { Int($0) }
        )
        if isKilled { cluster.kill(node) } else { #expect(cluster.stop(node) == 0) }
        let (status, text) = end(of: command, output)
        #expect(
            status == 0 && text.contains("Sending the file again") && text.contains("written    300,000"),
            "\(text)"
        )
    }
}
