import Glibc
import NIOCore

extension RouteServerError {
    /// Explains why the server can't listen on the address that `option` names. `code` is the `errno` value.
    package static func listening(on address: SocketAddress, _ transport: String, option: String, code: Int32) -> Self {
        let port = address.port ?? 0
        let advice =
            switch code {
            case EADDRINUSE where port == 5353 && transport == "UDP":
                "Multicast DNS services such as Avahi use this port, so choose another with \(option)."
            case EADDRINUSE where port == 53:
                """
                Another DNS server has this address or all addresses, so limit it to its own, or choose a free \
                address with \(option).
                """
            case EADDRINUSE: "Stop the program that uses this port, or choose another with \(option)."
            case EACCES where port < 1024:
                """
                A port below 1024 needs the capability CAP_NET_BIND_SERVICE. Grant it, for example with \
                AmbientCapabilities in the systemd unit, or choose a higher port with \(option).
                """
            default: "Check that \(option) names an address of this machine."
            }
        let reason = String(cString: strerror(code))
        return Self("can't listen on \(address.ipAddress ?? ""), \(transport) port \(port): \(reason). \(advice)")
    }
}
