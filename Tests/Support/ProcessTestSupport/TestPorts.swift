import Glibc
import TestTiers

/// Hands out loopback ports to tests that run in several processes at once.
package enum TestPorts {
    /// Returns the first of 20 ports that belong to this process until it ends, as do the 20 that are 1,000 higher.
    package static func reserve() throws -> Int {
        let output = try ChildProcess.output(of: [RepositoryFile.path("scripts/reserve-ports"), "\(getpid())"])
        guard let port = Int(output) else { throw ChildProcess.Failure(description: "'\(output)' is not a port") }
        return port
    }

    /// Calls a socket function with a loopback address.
    package static func withLoopback(port: Int, _ body: (UnsafePointer<sockaddr>, socklen_t) -> Int32) -> Int32 {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(port).bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                body($0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
    }
}
