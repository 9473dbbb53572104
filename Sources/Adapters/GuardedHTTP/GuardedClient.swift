import AsyncHTTPClient
import Glibc
import NIOCore
public import NIOHTTP1
import NIOPosix
import Numbering

/// An HTTP client for user-supplied URLs.
///
/// The client resolves the host once, checks its IP addresses with `AddressGuard`, and connects only to those addresses,
/// which prevents DNS rebinding. A forward proxy is given the checked address, not the name. Redirects are not followed.
public struct GuardedClient: Sendable {
    private let addresses: AddressGuard
    /// The `node.yaml` key that allows non-public addresses. Error messages mention this setting by name.
    private let setting: String
    private let lookUp: HostLookUp
    private let proxy: ForwardProxy?
    private let clients: KeptClients<Attempt> = KeptClients()

    /// `timeout` limits the wait for a response, and `totalTimeout` limits the whole exchange with all addresses.
    private static let timeout = TimeAmount.seconds(15)
    private static let totalTimeout = Duration.seconds(30)

    public init(addresses: AddressGuard, setting: String, lookUp: HostLookUp = .system, proxy: ForwardProxy? = nil) {
        self.addresses = addresses
        self.setting = setting
        self.lookUp = lookUp
        self.proxy = proxy
    }

    /// The reason a request failed, phrased to fit inside a longer error message. The text never includes IP addresses,
    /// which could reveal internal DNS records.
    public struct Failure: Error, Hashable, Sendable {
        public let reason: String

        public init(reason: String) {
            self.reason = reason
        }
    }

    public struct Response: Sendable {
        public var status: Int
        public var headers: HTTPHeaders
        /// The response body. The body is incomplete if it exceeded the size limit or the connection failed.
        public var body: [UInt8]
        public var isWhole: Bool
    }

    /// Checks a URL without resolving its host. Returns the requirement that the URL violates, or `nil` if the URL is
    /// acceptable.
    package func problem(of address: WebAddress) -> String? {
        guard addresses.verdict(on: address.host) != .isRefused else {
            return "must be a public address, or in a network listed in '\(setting)' in node.yaml"
        }
        guard address.isSecure || addresses.allowsOthers else {
            return "must start with https://; http:// is allowed only for networks listed in '\(setting)' in node.yaml"
        }
        return nil
    }

    /// Sends a request, whose URL must be `address`, and reads at most `limit` bytes of the response body.
    package func send(
        _ request: HTTPClientRequest,
        to address: WebAddress,
        readingAtMost limit: Int
    ) async -> Result<Response, Failure> {
        let found = await lookUp(address.host).compactMap { ip in addresses.verdict(on: ip).map { (ip, $0) } }
        let usable = found.filter { $0.1 == .isAllowed || $0.1 == .isPublic && address.isSecure }
        guard !usable.isEmpty else {
            let reason =
                switch found.first?.1 {
                case nil: "the host name could not be resolved"
                case .isPublic?: "plain HTTP is allowed only for networks listed in '\(setting)'"
                default: "the host is in a non-public network that is not listed in '\(setting)'"
                }
            return .failure(Failure(reason: reason))
        }
        var attempts = usable.flatMap { ip, verdict in
            (proxy?.ways(to: ip, verdict) ?? [.direct]).map { Attempt(host: address.host, ip: ip, way: $0) }
        }
        attempts[attempts.count - 1].connectTimeout = Self.timeout
        var request = request
        request.headers.replaceOrAdd(name: "User-Agent", value: "e164.space")
        return await withTaskGroup(of: Result<Response, Failure>.self) { [request, attempts] group in
            group.addTask { await exchange(request, with: address, trying: attempts, limit) }
            group.addTask {
                try? await Task.sleep(for: Self.totalTimeout)
                return .failure(Self.timedOut)
            }
            defer { group.cancelAll() }
            return await group.next() ?? .failure(Self.timedOut)
        }
    }

    private static let timedOut = Failure(reason: "the request timed out")

    /// A checked IP address and a way to reach it.
    private struct Attempt: Hashable, Sendable {
        let host: String
        let ip: String
        let way: ForwardProxy.Way
        /// Only the last attempt waits longer.
        var connectTimeout: TimeAmount = .seconds(3)
    }

    /// Sends the request over the first connection that can be made. A request that may have reached a server is not
    /// sent again.
    private func exchange(
        _ request: HTTPClientRequest,
        with address: WebAddress,
        trying attempts: [Attempt],
        _ limit: Int
    ) async -> Result<Response, Failure> {
        var failure = Self.timedOut
        for attempt in attempts where !Task.isCancelled {
            let lease = clients.lease(for: attempt) { client(for: attempt) }
            defer { withExtendedLifetime(lease) {} }
            do {
                let response = try await lease.client.execute(request, timeout: Self.timeout)
                let (body, isWhole) = await Self.read(response.body, limit)
                return .success(
                    Response(status: Int(response.status.code), headers: response.headers, body: body, isWhole: isWhole)
                )
            } catch {
                failure = Self.failure(error, port: address.port)
                guard Self.isUnconnected(error) else { break }
            }
        }
        return .failure(failure)
    }

    /// Creates a client that reaches the host only at the checked address.
    private func client(for attempt: Attempt) -> HTTPClient {
        var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow)
        configuration.dnsOverride = [attempt.host: attempt.ip]
        if attempt.way == .tunnel { configuration.proxy = proxy?.server }
        configuration.timeout = .init(connect: attempt.connectTimeout, read: Self.timeout)
        configuration.httpVersion = .http1Only
        // Fail immediately if the connection is refused. The caller decides whether to retry.
        configuration.connectionPool.retryConnectionEstablishment = false
        // Many servers close a connection after five idle seconds, which would fail a request that has just begun.
        configuration.connectionPool.idleTimeout = .seconds(2)
        // The callers limit their requests. A slow webhook must not hold up another at the same host.
        configuration.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit = 1_024
        return HTTPClient(
            eventLoopGroupProvider: .shared(MultiThreadedEventLoopGroup.singleton),
            configuration: configuration
        )
    }

    /// Whether an error shows that no connection to the server was made.
    private static func isUnconnected(_ error: any Error) -> Bool {
        if let error = error as? HTTPClientError {
            return [.connectTimeout, .invalidProxyResponse, .httpProxyHandshakeTimeout, .tlsHandshakeTimeout]
                .contains(error)
        }
        let codes = [ECONNREFUSED, EHOSTUNREACH, ENETUNREACH, EADDRNOTAVAIL, EAFNOSUPPORT]
        return error is NIOConnectionError || (error as? IOError).map { codes.contains($0.errnoCode) } == true
    }

    /// Describes an error in our own words, because errors from other libraries might reveal IP addresses.
    private static func failure(_ error: any Error, port: Int) -> Failure {
        switch error as? HTTPClientError {
        case .deadlineExceeded?, .readTimeout?, .connectTimeout?: timedOut
        case .proxyAuthenticationRequired?: Failure(reason: "the forward proxy rejected the node's credentials")
        case .invalidProxyResponse?:
            Failure(
                reason:
                    "the forward proxy refused the connection or could not make it; the proxy must allow CONNECT to "
                    + "port \(port), unless the address is listed in 'forwardProxy.except'"
            )
        default: Failure(reason: "the connection failed, or the TLS certificate is invalid")
        }
    }

    private static func read(_ body: HTTPClientResponse.Body, _ limit: Int) async -> (bytes: [UInt8], isWhole: Bool) {
        var bytes: [UInt8] = []
        do {
            for try await part in body {
                let room = limit - bytes.count
                bytes += part.readableBytesView.prefix(room)
                guard part.readableBytes <= room else { return (bytes, false) }
            }
            return (bytes, true)
        } catch {
            return (bytes, false)
        }
    }
}
