import Foundation
import Synchronization
import TestTiers

/// A real SMTP server, `scripts/smtp-server`, that runs as a separate process during a test.
final class MailServer: Sendable {
    struct Mail: Decodable, Sendable {
        var helo: String
        var from: String
        var to: [String]
        var tls: Bool
        var authenticated: Bool
        var mail: String
    }

    private struct Started: Decodable {
        var port: Int
    }

    let port: Int
    private let process: Process
    private let input: Pipe
    private let output: Pipe

    private static let script = RepositoryFile.root.appendingPathComponent("scripts/smtp-server")

    init(_ arguments: [String] = []) throws {
        process = Process()
        input = Pipe()
        output = Pipe()
        process.executableURL = Self.script
        process.arguments = arguments
        process.standardInput = input
        process.standardOutput = output
        try process.run()
        port = try JSONDecoder().decode(Started.self, from: Self.line(from: output)).port
    }

    deinit {
        try? input.fileHandleForWriting.close()
        process.waitUntilExit()
    }

    /// Returns the next email that the server received.
    func next() throws -> Mail {
        try JSONDecoder().decode(Mail.self, from: Self.line(from: output))
    }

    private static func line(from pipe: Pipe) throws -> Data {
        var line = Data()
        while let byte = try pipe.fileHandleForReading.read(upToCount: 1), let value = byte.first, value != 0x0A {
            line.append(value)
        }
        return line
    }
}
