import Foundation
import Glibc
import ProcessTestSupport

/// A TCP connection to a node on loopback that sends and reads only when a test says so.
final class RawConnection {
    private let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    private(set) var received = ""
    /// Whether `read` has seen the node close the connection.
    private(set) var isClosed = false

    init(port: Int, sending text: String = "") throws {
        // A small window, so that a node soon notices when the test does not read.
        var window: CInt = 4_096
        setsockopt(descriptor, SOL_SOCKET, SO_RCVBUF, &window, socklen_t(MemoryLayout<CInt>.size))
        let status = TestPorts.withLoopback(port: port) { connect(descriptor, $0, $1) }
        guard status == 0 else { throw TestCluster.Failure(description: "connecting failed with error \(errno)") }
        send(text)
    }

    deinit { close(descriptor) }

    func send(_ text: String) { _ = Glibc.send(descriptor, text, text.utf8.count, Int32(MSG_NOSIGNAL | MSG_DONTWAIT)) }

    /// Takes what has arrived, without waiting, until `limit` bytes have been received in all.
    @discardableResult
    func read(upTo limit: Int = .max) -> RawConnection {
        var bytes = [UInt8](repeating: 0, count: 4_096)
        while !isClosed, received.utf8.count < limit {
            let count = recv(descriptor, &bytes, min(bytes.count, limit - received.utf8.count), Int32(MSG_DONTWAIT))
            if count < 0, errno == EAGAIN { break }
            isClosed = count <= 0
            received += String(decoding: bytes.prefix(max(count, 0)), as: UTF8.self)
        }
        return self
    }

    /// Reads no more than the status of the response, or returns `nil` if it has not arrived.
    var status: Int? {
        let line = read(upTo: 12).received.utf8.prefix(12)
        return line.count == 12 ? Int(String(decoding: line.suffix(3), as: UTF8.self)) : nil
    }
}
