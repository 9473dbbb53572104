import AsyncHTTPClient
import Foundation
import Glibc
import NIOCore
import NIOHTTP1
import ProcessTestSupport

/// A route server that runs as a process of the built program on loopback, and follows a test cluster.
final class TestRouteServer {
    let dnsPort: Int
    var httpPort: Int { dnsPort + 1 }
    private let arguments: [String]
    private let apiKey: String
    private let logFile: String
    private var process: ChildProcess?

    private static let http: HTTPClient = {
        var settings = HTTPClient.Configuration()
        settings.connectionPool.retryConnectionEstablishment = false
        return HTTPClient(eventLoopGroupProvider: .singleton, configuration: settings)
    }()

    /// Creates an API key that has only the scope `readRoutes`. `start` starts the server.
    init(_ cluster: TestCluster, options: [String] = []) async throws {
        let body = #"{"name": "routes", "role": "carrier", "ocn": "9104", "scopes": ["readRoutes"]}"#
        apiKey = try await cluster.call(.POST, 1, "/v1/api-keys", body: body).json["token"] ?? ""
        dnsPort = try TestPorts.reserve()
        let directory = "\(cluster.directory)/routes-\(dnsPort)"
        logFile = directory + ".log"
        arguments =
            [
                "route-server", "--data", directory, "--dns", "127.0.0.1:\(dnsPort)", "--http",
                "127.0.0.1:\(dnsPort + 1)",
            ]
            + (1...cluster.count).flatMap { ["--node", cluster.url($0)] } + options
    }

    deinit { end(SIGKILL) }

    var log: String { (try? String(contentsOfFile: logFile, encoding: .utf8)) ?? "" }

    func start() throws {
        let words = [TestCluster.binary] + arguments
        process = try ChildProcess(words, log: logFile, environment: ["E164_API_KEY": apiKey])
    }

    func signal(_ signal: Int32) { process?.signal(signal) }

    /// Ends the server, and returns its exit status, or -1 if a signal ended it.
    @discardableResult
    func end(_ signal: Int32) -> Int { process.take()?.end(signal) ?? 0 }

    /// Sends an HTTP request, which is a POST if it has a body. The status is 0 if there is no response.
    func call(_ path: String, body: String? = nil) async -> (status: Int, body: String) {
        var request = HTTPClientRequest(url: "http://127.0.0.1:\(httpPort)" + path)
        request.method = body == nil ? .GET : .POST
        request.body = body.map { .bytes(ByteBuffer(string: $0)) }
        guard let response = try? await Self.http.execute(request, timeout: .seconds(10)),
            let bytes = try? await response.body.collect(upTo: 1 << 20)
        else { return (0, "") }
        return (Int(response.status.code), String(buffer: bytes))
    }

    // MARK: - ENUM

    /// Returns the regexp fields of a number's NAPTR records, or the response code if it is not 0, or `nil` if there is
    /// no response.
    func rules(of number: String, overTCP: Bool = false) -> [String]? {
        let response = response(about: number, overTCP: overTCP)
        guard let code = response.dropFirst(3).first else { return nil }
        return code == 0 ? Self.rules(in: response) : ["code \(code)"]
    }

    /// Returns the DNS response to a query for a number's NAPTR records, which is empty if there is none.
    func response(about number: String, overTCP: Bool = false) -> [UInt8] {
        Self.response(about: number, dnsPort: dnsPort, overTCP: overTCP)
    }

    static func response(about number: String, dnsPort: Int, overTCP: Bool) -> [UInt8] {
        var query: [UInt8] = [0, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0]
        query += number.utf8.dropFirst().reversed().flatMap { [1, $0] }
        query += Array("\u{4}e164\u{4}arpa".utf8) + [0, 0, 35, 0, 1]
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(dnsPort).bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        let request = overTCP ? [0, UInt8(query.count)] + query : query
        let response = Self.exchange(request, with: address, AF_INET, overTCP ? SOCK_STREAM : SOCK_DGRAM)
        return Array(response.dropFirst(overTCP ? 2 : 0))
    }

    /// Returns the same as `rules(of:)`, from a node's PowerDNS backend.
    static func rules(of number: String, backend socket: String) -> [String]? {
        let name = number.dropFirst().reversed().map { "\($0)." }.joined() + "e164.arpa."
        let request = #"{"method": "lookup", "parameters": {"qtype": "ANY", "qname": "\#(name)"}}"# + "\n"
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: socket.utf8) }
        let response = exchange(Array(request.utf8), with: address, AF_UNIX, SOCK_STREAM)
        guard !response.isEmpty else { return nil }
        return response.starts(with: #"{"result":[]}"#.utf8) ? ["code 3"] : rules(in: response)
    }

    static func rules(in response: [UInt8]) -> [String] {
        String(decoding: response, as: UTF8.self).components(separatedBy: "!^.*$!").dropFirst()
            .map { String(decoding: $0.utf8.prefix { $0 != UInt8(ascii: "!") }, as: UTF8.self) }
    }

    private static func exchange<Address>(
        _ request: [UInt8],
        with address: Address,
        _ family: Int32,
        _ type: __socket_type
    ) -> [UInt8] {
        let descriptor = socket(family, Int32(type.rawValue | SOCK_CLOEXEC.rawValue), 0)
        defer { close(descriptor) }
        var timeout = timeval(tv_sec: 2, tv_usec: 0)
        setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &timeout, socklen_t(MemoryLayout<timeval>.size))
        _ = withUnsafeBytes(of: address) {
            connect(descriptor, $0.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t($0.count))
        }
        send(descriptor, request, request.count, Int32(MSG_NOSIGNAL))
        var response = [UInt8](repeating: 0, count: 4_096)
        let count = recv(descriptor, &response, response.count, 0)
        return Array(response.prefix(max(0, count)))
    }
}
