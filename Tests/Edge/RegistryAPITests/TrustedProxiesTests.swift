import HTTPTypes
import Hummingbird
import NIOCore
import RegistryHTTP
import Testing

struct TrustedProxiesTests {
    private static func request(_ headers: [(String, String)]) throws -> Request {
        var fields = HTTPFields()
        for (name, value) in headers {
            fields.append(HTTPField(name: try #require(HTTPField.Name(name)), value: value))
        }
        let head = HTTPRequest(method: .get, scheme: nil, authority: nil, path: "/", headerFields: fields)
        return Request(head: head, body: .init(buffer: ByteBuffer()))
    }

    @Test(
        "The client address comes from trusted proxies, never from a value that the client made up",
        arguments: [
            ("10.1.2.3", "203.0.113.9", "203.0.113.9"),
            ("10.1.2.3", "198.51.100.1, 203.0.113.9, 10.9.9.9", "203.0.113.9"),
            ("192.0.2.1", "203.0.113.9", "192.0.2.1"),
            ("::1", "2001:db8::9", "2001:db8::9"),
            ("10.1.2.3", "unknown", "10.1.2.3"),
            ("10.1.2.3", "", "10.1.2.3"),
        ]
    )
    func client(peer: String, header: String, is client: String) throws {
        let proxies = try #require(TrustedProxies(["10.0.0.0/8", "::1"]))
        let request = try Self.request([("X-Forwarded-For", header)])
        let found = proxies.client(of: request, from: try SocketAddress(ipAddress: peer, port: 4711))
        #expect(found?.ipAddress == client)
    }

    @Test("HTTPS that ends at a proxy counts if the proxy is trusted")
    func scheme() throws {
        let proxies = try #require(TrustedProxies(["10.0.0.0/8"]))
        let request = try Self.request([("X-Forwarded-Proto", "https")])
        #expect(proxies.isSecure(request, from: try SocketAddress(ipAddress: "10.0.0.1", port: 1)))
        #expect(!proxies.isSecure(request, from: try SocketAddress(ipAddress: "11.0.0.1", port: 1)))
        #expect(!proxies.isSecure(try Self.request([]), from: try SocketAddress(ipAddress: "10.0.0.1", port: 1)))
    }

    @Test("An invalid address or network is rejected", arguments: ["proxy.example", "10.0.0.0/33", "10.0.0.0/8/8", ""])
    func mistakes(text: String) {
        #expect(TrustedProxies([text]) == nil)
    }
}
