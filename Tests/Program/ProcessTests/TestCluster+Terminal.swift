import Foundation
import Glibc
import ProcessTestSupport
import Testing

extension TestCluster {
    /// Runs a command on a terminal at which the user has typed `answer`, and returns what the terminal shows.
    func runOnTerminal(_ arguments: [String], answer: String) async throws -> String {
        var (user, program): (Int32, Int32) = (0, 0)
        let status = openpty(&user, &program, nil, nil, nil)
        try #require(status == 0)
        defer { for descriptor in [user, program] { close(descriptor) } }
        let (process, terminal) = (Process(), FileHandle(fileDescriptor: program))
        process.executableURL = URL(fileURLWithPath: TestCluster.binary)
        process.arguments = arguments + ["--node", url(1), "--api-key", firstKey]
        (process.standardInput, process.standardOutput, process.standardError) = (terminal, terminal, terminal)
        try FileHandle(fileDescriptor: user).write(contentsOf: Data((answer + "\n").utf8))
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, any Error>) in
            process.terminationHandler = { _ in continuation.resume() }
            do { try process.run() } catch { continuation.resume(throwing: error) }
        }
        // The mark shows where the output ends, because the terminal stays open.
        try terminal.write(contentsOf: Data([0]))
        var (shown, piece) = ([UInt8](), [UInt8](repeating: 0, count: 4_096))
        while shown.last != 0 {
            let count = read(user, &piece, 4_096)
            try #require(count > 0)
            shown += piece.prefix(count)
        }
        return String(decoding: shown, as: UTF8.self)
    }
}
