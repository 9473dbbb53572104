import Foundation
import Glibc

/// A process that a test started and that runs in the background, with its output in a file.
package struct ChildProcess: Sendable {
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private let pid: pid_t

    /// Starts a program with no standard input. `words` begins with the program's path.
    package init(_ words: [String], log: String, environment: [String: String] = ProcessInfo.processInfo.environment)
        throws
    {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
        posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, log, O_WRONLY | O_CREAT | O_APPEND, 0o644)
        posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO)
        let arguments: [UnsafeMutablePointer<CChar>?] = words.map { strdup($0) } + [nil]
        let variables: [UnsafeMutablePointer<CChar>?] = environment.map { strdup("\($0.key)=\($0.value)") } + [nil]
        defer { for text in arguments + variables { free(text) } }
        var pid: pid_t = 0
        guard posix_spawn(&pid, words[0], &actions, nil, arguments, variables) == 0 else {
            throw Failure(description: "can't start \(words.prefix(2).joined(separator: " "))")
        }
        self.pid = pid
    }

    /// Runs a program that must succeed and prints little, and returns its standard output.
    package static func output(of words: [String]) throws -> String {
        let (process, output, errors) = (Process(), Pipe(), Pipe())
        process.executableURL = URL(fileURLWithPath: words[0])
        process.arguments = Array(words.dropFirst())
        process.standardOutput = output
        process.standardError = errors
        try process.run()
        let data = output.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else {
            let reason = String(decoding: errors.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
            throw Failure(description: "\(words.joined(separator: " ")) failed: \(reason)")
        }
        return String(decoding: data, as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
    }

    package func signal(_ signal: Int32) { kill(pid, signal) }

    /// Sends a signal, waits until the process is gone, and returns its exit status, or -1 if a signal ended it.
    @discardableResult
    package func end(_ signal: Int32) -> Int {
        kill(pid, signal)
        return status(options: 0) ?? -1
    }

    /// The exit status, or `nil` while the process is running. Unlike `end`, this leaves the process to be reaped.
    package var exitStatus: Int? { status(options: WNOHANG | WNOWAIT) }

    private func status(options: Int32) -> Int? {
        var info = siginfo_t()
        guard waitid(P_PID, id_t(pid), &info, WEXITED | options) == 0, info.si_signo != 0 else { return nil }
        return info.si_code == CLD_EXITED ? Int(info._sifields._sigchld.si_status) : -1
    }
}
