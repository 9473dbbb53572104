import Glibc
import NIOCore
import RouteServer
import Testing

struct ListeningTests {
    @Test(
        "A failure to listen names its likely cause and the option",
        arguments: [
            (5353, EADDRINUSE, "Multicast DNS"), (53, EADDRINUSE, "Another DNS server"),
            (8453, EADDRINUSE, "Stop the program"), (53, EACCES, "CAP_NET_BIND_SERVICE"),
            (53, EADDRNOTAVAIL, "an address of this machine"),
        ]
    )
    func advice(port: Int, code: Int32, cause: String) throws {
        let address = try SocketAddress(ipAddress: "127.0.0.1", port: port)
        let text = RouteServerError.listening(on: address, "UDP", option: "--dns", code: code).description
        #expect(text.hasPrefix("can't listen on 127.0.0.1, UDP port \(port): "))
        #expect(text.contains(cause) && text.contains("--dns"))
    }
}
