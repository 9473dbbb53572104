public import AsyncHTTPClient
import Formats
import GuardedHTTP
import NIOCore
import NIOHTTP1
import Numbering

/// A client for Google's Geocoding API or a compatible server.
///
/// Source: developers.google.com/maps/documentation/geocoding/requests-geocoding (component filtering).
public struct GoogleGeocoder: Geocoder {
    private let client: HTTPClient
    private let baseURL: String
    private let key: String
    private let timeout: Duration

    /// The base URL of Google's service.
    public static let standardURL = "https://maps.googleapis.com"
    /// The maximum response size, in bytes.
    static let maximumByteCount = 256 << 10

    /// Creates a client. `baseURL` must have the same form as `standardURL`, with no path. The API key appears only in
    /// requests, never in errors.
    public init(client: HTTPClient, baseURL: String = standardURL, key: String, timeout: Duration = .seconds(3)) {
        self.client = client
        self.baseURL = baseURL.hasSuffix("/") ? String(baseURL.dropLast()) : baseURL
        self.key = key
        self.timeout = .seconds(timeout.components.seconds)
    }

    package func place(postalCode: String) async throws(GeocoderError) -> Place? {
        let country = postalCode.utf8.first.map { (0x30...0x39).contains($0) } ?? true ? "US" : "CA"
        let components = PercentEncoding.encode("postal_code:\(postalCode)|country:\(country)")
        let path = "/maps/api/geocode/json?components=\(components)&key=\(PercentEncoding.encode(key))"
        let body: ByteBuffer
        do {
            let response = try await client.exchange(
                HTTPClient.Request(url: baseURL + path),
                within: timeout,
                readingAtMost: Self.maximumByteCount
            )
            guard response.status == .ok else {
                throw GeocoderError("the geocoder returned HTTP status \(response.status.code)")
            }
            body = response.body ?? ByteBuffer()
        } catch let error as GeocoderError {
            throw error
        } catch let error as HTTPClientError {
            throw GeocoderError("the geocoder can't be reached: \(error.shortDescription)")
        } catch {
            // Use a generic message, because the original error might include the request URL, which contains the API
            // key.
            throw GeocoderError("the geocoder can't be reached")
        }
        return try GoogleAnswer.place(in: Array(body.readableBytesView), postalCode: postalCode)
    }
}
