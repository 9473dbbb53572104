import AsyncHTTPClient
import FoundationEssentials
import GuardedHTTP
import NIOCore
import NIOHTTP1

/// Sends HTTP requests to an email or SMS provider.
struct HTTPExchange: Sendable {
    struct Response: Sendable {
        var status: Int
        var body: Data
        /// The `Retry-After` delay in seconds (RFC 9110, section 10.2.3). The supported providers always send this
        /// header as a number of seconds, never as a date.
        var wait: Int?

        /// Returns a retryable failure that includes the delay from the provider's `Retry-After` header.
        func failed(_ reason: String) -> Delivery { .failed(reason, wait: wait) }
    }

    let client: HTTPClient
    let timeout: Duration

    /// The maximum response size, in bytes.
    static let maximumByteCount = 256 << 10

    /// Sends a POST request. Returns `nil` if the provider is unreachable.
    func post(_ url: String, type: String, body: String, authorization: String? = nil) async -> Response? {
        await send(.POST, url, ["Content-Type": type, "Authorization": authorization], body: .string(body))
    }

    func get(_ url: String, authorization: String) async -> Response? {
        await send(.GET, url, ["Authorization": authorization], body: nil)
    }

    private func send(
        _ method: HTTPMethod,
        _ url: String,
        _ fields: KeyValuePairs<String, String?>,
        body: HTTPClient.Body?
    ) async -> Response? {
        let headers = HTTPHeaders(fields.compactMap { name, value in value.map { (name, $0) } })
        // Discard errors, because their descriptions might reveal addresses.
        guard let request = try? HTTPClient.Request(url: url, method: method, headers: headers, body: body),
            let response = try? await client.exchange(
                request,
                within: timeout,
                readingAtMost: Self.maximumByteCount
            )
        else { return nil }
        return Response(
            status: Int(response.status.code),
            body: Data((response.body ?? ByteBuffer()).readableBytesView),
            wait: response.headers.first(name: "Retry-After").flatMap { Int($0) }
        )
    }

    /// Removes a trailing slash from a base URL.
    static func base(_ url: String) -> String { url.hasSuffix("/") ? String(url.dropLast()) : url }
}
