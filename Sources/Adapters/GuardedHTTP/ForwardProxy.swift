public import AsyncHTTPClient
import Networks
import Synchronization

/// An HTTP proxy through which a node reaches the internet, with the `CONNECT` method.
public struct ForwardProxy: Sendable {
    let server: HTTPClient.Configuration.Proxy
    /// The addresses that are reached without the proxy, or `nil` if the operator has not said which they are.
    private let exempt: AddressNetworks?

    /// A way to reach an address.
    package enum Way: Sendable { case direct, tunnel }

    /// A client must be shut down before it is released, so these last as long as the process.
    private static let clients = Mutex<[HTTPClient.Configuration.Proxy: HTTPClient]>([:])

    public init(
        host: String,
        port: Int,
        credentials: (user: String, password: String)? = nil,
        exempt: AddressNetworks? = nil
    ) {
        let authorization = credentials.map { HTTPClient.Authorization.basic(username: $0.user, password: $0.password) }
        server = .server(host: host, port: port, authorization: authorization)
        self.exempt = exempt
    }

    /// Returns the ways to reach a checked IP address, in the order to try them.
    ///
    /// Proxies commonly refuse tunnels to private networks and to ports other than 443. A private address that the
    /// operator allows is therefore also tried directly, unless the operator lists the exempt addresses.
    package func ways(to ip: String, _ verdict: AddressGuard.Verdict) -> [Way] {
        guard let exempt else { return verdict == .isAllowed ? [.tunnel, .direct] : [.tunnel] }
        return IPAddress(text: ip).map(exempt.contains) == true ? [.direct] : [.tunnel]
    }

    /// A client for the services that the operator configures, whose addresses need no check.
    public var client: HTTPClient {
        Self.clients.withLock { clients in
            let client = clients[server] ?? HTTPClient(configuration: .init(proxy: server))
            clients[server] = client
            return client
        }
    }
}
