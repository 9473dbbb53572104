import NIOCore

/// Where a node listens.
enum ListeningHost {
    /// Debian's `/etc/hosts` maps the machine's own name to 127.0.1.1, which other machines can't reach. The node
    /// listens on all addresses instead.
    private static let ownName = "127.0.1.1"

    static func address(for host: String) -> String {
        let found = try? SocketAddress.makeAddressResolvingHost(host, port: 0)
        return host != ownName && found?.ipAddress == ownName ? "0.0.0.0" : host
    }
}
