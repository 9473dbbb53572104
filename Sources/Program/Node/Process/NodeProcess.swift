import Foundation
import Glibc

/// A node or a route server that runs as a separate process on this machine.
package struct NodeProcess: Sendable {
    /// An error from `start`.
    package struct LaunchError: Error, CustomStringConvertible {
        package let description: String
    }

    /// `POSIX_SPAWN_SETSID`, which glibc defines only with `_GNU_SOURCE`.
    private static let newSession: Int16 = 0x80

    package let pid: Int32

    /// Starts `e164 node` in a new session, so that a Ctrl-C at the terminal does not reach it.
    ///
    /// - Parameters:
    ///   - configuration: The node's `node.yaml`.
    ///   - log: The file to append output to.
    /// - Returns: The process.
    /// - Throws: `LaunchError` if the process cannot be started.
    package static func start(configuration: String, log: String) throws -> NodeProcess {
        try start(arguments: ["node", "--config", configuration], log: log)
    }

    /// Starts `e164` with these arguments in a new session, and appends its output to the file `log`.
    package static func start(arguments: [String], log: String) throws -> NodeProcess {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
        posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, log, O_WRONLY | O_CREAT | O_APPEND, 0o644)
        posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO)
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        posix_spawnattr_setflags(&attributes, newSession)
        let words: [UnsafeMutablePointer<CChar>?] = ([executable] + arguments).map { strdup($0) } + [nil]
        defer { for word in words { free(word) } }
        keepDescriptors()
        var pid: pid_t = 0
        let status = posix_spawn(&pid, executable, &actions, &attributes, words, environ)
        guard status == 0 else {
            throw LaunchError(description: "\(executable) can't be started: \(String(cString: strerror(status)))")
        }
        return NodeProcess(pid: pid)
    }

    /// Keeps the node from inheriting this process's file descriptors. If the node held a pipe open, its reader would
    /// never see end of file.
    private static func keepDescriptors() {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")) ?? []
        for descriptor in names.compactMap({ Int32($0) }) where descriptor > STDERR_FILENO {
            // The descriptor used to list the directory is already closed, which is harmless.
            _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
        }
    }

    /// The path of this program.
    package static var executable: String {
        (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? CommandLine.arguments[0]
    }

    /// Whether the process exists and is a node with this configuration. The PID alone may have been reused.
    package static func isRunning(_ pid: Int32, configuration: String) -> Bool {
        isRunning(pid, arguments: ["node", configuration])
    }

    /// Whether the process exists and its command line includes these arguments.
    package static func isRunning(_ pid: Int32, arguments: Set<String>) -> Bool {
        guard pid > 0, let line = FileManager.default.contents(atPath: "/proc/\(pid)/cmdline") else { return false }
        let words = line.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
        return arguments.isSubset(of: words) && !isZombie(pid)
    }

    private static func isZombie(_ pid: Int32) -> Bool {
        guard let data = FileManager.default.contents(atPath: "/proc/\(pid)/stat") else { return true }
        let text = String(decoding: data, as: UTF8.self)
        guard let afterName = text.lastIndex(of: ")") else { return true }
        return text[afterName...].dropFirst(2).first == "Z"
    }

    /// How a child process exited, or `nil` if it is still running or is not a child of this process.
    package func reap() -> String? {
        var status: Int32 = 0
        guard waitpid(pid, &status, WNOHANG) == pid else { return nil }
        let signal = status & 0x7f
        return signal == 0 ? "exit status \((status >> 8) & 0xff)" : "signal \(signal)"
    }

    /// Asks a child process to shut down, and kills the process if it is still running after `timeout`.
    ///
    /// - Returns: Whether the process shut down in time.
    package func stop(within timeout: Duration) -> Bool {
        Self.terminate(pid)
        let deadline = ContinuousClock.now + timeout
        while reap() == nil {
            guard ContinuousClock.now < deadline else {
                kill(pid, SIGKILL)
                waitpid(pid, nil, 0)
                return false
            }
            // Poll, because `waitpid` has no timeout and the callers are synchronous.
            usleep(20_000)
        }
        return true
    }

    /// Asks the node to shut down gracefully.
    package static func terminate(_ pid: Int32) { kill(pid, SIGTERM) }
}
