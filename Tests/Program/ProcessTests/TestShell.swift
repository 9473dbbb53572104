import Foundation
import Glibc
import ProcessTestSupport
import TestTiers
import Testing

/// A shell in its own directory, which runs a page's commands one after another as a reader would.
///
/// Pages use the standard ports, from 8441 for clients and from 7441 for peers, and the directory `/home/jane`. The
/// shell maps those to free ports and its own directory, and maps them back in the output.
final class TestShell {
    private let directory: String
    private let basePort: Int
    private let process = Process()
    private let commands = Pipe()
    private let statuses = Pipe()
    private var count: Int = 0

    /// The longest that a command may take, in seconds.
    private static let timeout: Int32 = 180

    /// - Parameters:
    ///   - directory: The working directory and home directory.
    ///   - basePort: The first of nine client ports. Peer ports are 1,000 higher.
    /// - Throws: An error if the shell can't be started.
    init(in directory: String, basePort: Int) throws {
        self.directory = directory
        self.basePort = basePort
        let program = URL(fileURLWithPath: TestCluster.binary).deletingLastPathComponent().path
        var environment = ProcessInfo.processInfo.environment
        environment["PATH"] = program + ":" + (environment["PATH"] ?? "/usr/bin:/bin")
        environment["SCRIPTS"] = RepositoryFile.path("scripts")
        environment["HOME"] = directory
        for name in ["E164_API_KEY", "E164_NODES", "XDG_CONFIG_HOME"] { environment[name] = nil }
        process.executableURL = URL(fileURLWithPath: "/bin/bash")
        process.arguments = ["--noprofile", "--norc"]
        process.currentDirectoryURL = URL(fileURLWithPath: directory)
        process.environment = environment
        process.standardInput = commands
        process.standardOutput = statuses
        process.standardError = FileHandle.nullDevice
        try process.run()
    }

    /// Returns the exit status, and standard output and standard error combined.
    func run(_ command: String) throws -> (status: Int, output: String) {
        count += 1
        let (script, output) = ("\(directory)/.command-\(count)", "\(directory)/.output-\(count)")
        try Data((command + "\n").utf8).write(to: URL(fileURLWithPath: script))
        // Output goes to a file: a pipe would stay open as long as a node that the command starts.
        try send("source '\(script)' > '\(output)' 2>&1 < /dev/null; echo $?")
        let status = try readStatus(of: command)
        let text = String(decoding: FileManager.default.contents(atPath: output) ?? Data(), as: UTF8.self)
        return (status, standard(text))
    }

    /// Returns output with the ports and the directory that pages use.
    private func standard(_ text: String) -> String {
        text.replacingOccurrences(of: directory, with: "/home/jane").replacing(/(127\.0\.0\.1|localhost):([0-9]+)/) {
            match in
            switch (Int(match.2) ?? 0) - basePort {
            case let offset where (0..<9).contains(offset): "\(match.1):\(8_441 + offset)"
            case let offset where (1_000..<1_009).contains(offset): "\(match.1):\(7_441 + offset - 1_000)"
            default: String(match.0)
            }
        }
    }

    /// Returns a command with this shell's ports.
    func local(_ text: String) -> String {
        text.replacing(/\b([78])44([1-9])\b/) { match in
            "\(basePort + (match.1 == "7" ? 1_000 : 0) + (Int(match.2) ?? 1) - 1)"
        }
    }

    /// Ends the shell, and the jobs that its commands started.
    func end() {
        try? send("kill $(jobs -p); wait")
        try? commands.fileHandleForWriting.close()
        process.waitUntilExit()
    }

    private func send(_ line: String) throws {
        try commands.fileHandleForWriting.write(contentsOf: Data((line + "\n").utf8))
    }

    private func readStatus(of command: String) throws -> Int {
        var answer = pollfd(fd: statuses.fileHandleForReading.fileDescriptor, events: Int16(POLLIN), revents: 0)
        guard poll(&answer, 1, Self.timeout * 1_000) == 1,
            let status = Int(
                String(decoding: statuses.fileHandleForReading.availableData, as: UTF8.self)
                    .trimmingCharacters(in: .newlines)
            )
        else {
            throw TestCluster.Failure(description: "timed out after \(Self.timeout) s, or the shell exited: \(command)")
        }
        return status
    }
}
