import AsyncHTTPClient
import FoundationEssentials
import NIOCore
import NIOHTTP1

/// One request to a provider, and what it means.
struct HTTPExchange: Sendable {
    struct Response: Sendable {
        var status: Int
        var body: Data
        /// How many seconds to wait before the next request (RFC 9110, section 10.2.3). The providers here send no dates.
        var wait: Int?

        /// A failure that says when to come back.
        func failed(_ reason: String) -> Delivery { .failed(reason, wait: wait) }
    }

    let client: HTTPClient
    let timeout: TimeAmount

    /// The most bytes of an answer that are read.
    static let maximumByteCount = 256 << 10

    /// `nil` when the provider can't be reached.
    func post(_ url: String, type: String, body: String, authorization: String? = nil) async -> Response? {
        var request = HTTPClientRequest(url: url)
        request.method = .POST
        request.headers.add(name: "Content-Type", value: type)
        if let authorization { request.headers.add(name: "Authorization", value: authorization) }
        request.body = .bytes(ByteBuffer(string: body))
        // Errors are dropped: their descriptions might tell addresses.
        guard let response = try? await client.execute(request, timeout: timeout),
            let buffer = try? await response.body.collect(upTo: Self.maximumByteCount)
        else { return nil }
        return Response(
            status: Int(response.status.code),
            body: Data(buffer.readableBytesView),
            wait: response.headers.first(name: "Retry-After").flatMap { Int($0) }
        )
    }

    /// A base URL without a slash at its end.
    static func base(_ url: String) -> String { url.hasSuffix("/") ? String(url.dropLast()) : url }
}
