import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// An HTTP request as an endpoint's handler sees it: the caller, the parameters and the body. It is a class, because
/// every step would copy it.
final class APIRequest: Sendable {
    let request: Request
    /// The authenticated caller, or `nil` for an anonymous request.
    let caller: Caller?
    /// The caller's session, or `nil` for anonymous requests and API keys.
    let session: Identifier?
    let context: APIRequestContext
    /// For a write, the client's `Idempotency-Key` or a generated ID. `nil` for a read.
    let requestID: Numbering.RequestID?
    /// Whether the query asks for a dry run that is a member of the body.
    let setsDryRunInBody: Bool
    let responder: EndpointResponder

    init(
        _ request: Request,
        by authentication: Authentication?,
        context: APIRequestContext,
        requestID: Numbering.RequestID?,
        setsDryRunInBody: Bool,
        responder: EndpointResponder
    ) {
        (self.request, self.context, self.responder) = (request, context, responder)
        (caller, session) = (authentication?.caller, authentication?.session)
        (self.requestID, self.setsDryRunInBody) = (requestID, setsDryRunInBody)
    }

    var parameters: Parameters { context.parameters }
    /// Provides the clock and the limits.
    var records: Records { responder.records }
    var configuration: APIConfiguration { responder.configuration }

    // MARK: - Caller

    /// The request's origin, used for rate limiting.
    var origin: RequestOrigin { context.origin(of: request, through: configuration.proxies) }

    /// Returns the caller on endpoints that require authentication.
    func identifiedCaller() throws(Problem) -> Caller {
        guard let caller else {
            throw Problem(.unauthorised, "Send the header Authorization: Bearer <API key or session token>.")
        }
        return caller
    }

    /// Returns a write's request ID, its caller and the version from `If-Match`.
    func command() throws(Problem) -> RegistryRequest {
        guard let requestID else { preconditionFailure("only writes have a request ID") }
        return RegistryRequest(id: requestID, caller: try identifiedCaller(), expectedVersion: try expectedVersion())
    }

    private func expectedVersion() throws(Problem) -> UInt64? {
        let cluster = try expectedCluster()
        guard let header = request.headers.value(.ifMatch), header != "*" else { return nil }
        var text = header[...]
        if text.hasPrefix("W/") { text = text.dropFirst(2) }
        // An entity tag is enclosed in quotes (RFC 9110, section 8.8.3). The version inside must not have a plus or
        // minus sign.
        let digits = text.dropFirst().dropLast()
        guard text.count > 2, text.first == "\"", text.last == "\"", digits.utf8.count <= 18,
            digits.utf8.allSatisfy({ (0x30...0x39).contains($0) }), let version = UInt64(digits)
        else {
            throw Problem(
                .malformedHeader,
                "If-Match must be a single ETag, such as \"3\".",
                [.init("header", .string("If-Match"))]
            )
        }
        // Another cluster's version matches nothing. It fails where any other would, after the request is validated.
        return cluster == nil || cluster == configuration.cluster ? version : .max
    }

    private func expectedCluster() throws(Problem) -> String? {
        guard let cluster = request.headers.value(.cluster) else { return nil }
        guard (1...64).contains(cluster.utf8.count), cluster.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            throw Problem(
                .malformedHeader,
                "E164-Cluster must be the cluster's ID, as a response had it in the same header.",
                [.init("header", .string("E164-Cluster"))]
            )
        }
        return cluster
    }

    // MARK: - Parameters

    /// Returns a percent-decoded path parameter.
    func parameter(_ name: String) throws(Problem) -> String {
        guard let raw = parameters[name[...]], let text = raw.percentDecoded else {
            throw Problem(.noSuchResource)
        }
        return text
    }

    /// The telephone number in the path.
    func number() throws(Problem) -> TelephoneNumber {
        let text = try parameter("number")
        return requestID == nil ? try configuration.number(toLookUp: text) : try configuration.number(text)
    }

    // MARK: - Body

    /// Parses the body as JSON. Returns `nil` if it is empty.
    func json(limit: Int) async throws(Problem) -> JSONValue? {
        let body = try await body(limit: limit, types: ["application/json", "application/merge-patch+json"])
        guard body.readableBytes > 0 else { return nil }
        do throws(JSONError) {
            return try body.withUnsafeReadableBytes { (bytes) throws(JSONError) in
                try JSONParser.parse(bytes.bindMemory(to: UInt8.self))
            }
        } catch {
            throw Problem(
                .malformedJSON,
                "line \(error.line), column \(error.column): \(error.detail)",
                [.init("line", .number("\(error.line)")), .init("column", .number("\(error.column)"))]
            )
        }
    }

    /// The media types that clients use for workbooks and CSV, plain or compressed. The actual format is detected from the content.
    private static let tableTypes = [
        "text/csv", "text/plain", "text/tab-separated-values", "application/csv", "application/vnd.ms-excel",
        "application/gzip", "application/x-gzip", "application/zip", "application/x-zip-compressed",
        "application/octet-stream", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "application/vnd.oasis.opendocument.spreadsheet",
    ]

    func checkTableType() throws(Problem) { try check(request.headers, Self.tableTypes) }

    /// The `charset` parameter of the body's media type.
    var charset: String? {
        let parameters: [Substring] = request.headers.value(.contentType)?.split(separator: ";") ?? []
        let pairs: [[Substring]] = parameters.map { $0.split { "= \t\"".contains($0) } }
        return pairs.first { $0.first?.lowercased() == "charset" }?.dropFirst().joined(separator: " ")
    }

    /// Reads the body if its media type is one of `types`. A body without a type is accepted.
    private func body(limit: Int, types: [String]) async throws(Problem) -> ByteBuffer {
        let headers = request.headers
        let length = headers.value(.contentLength)
        // Fast path for the common case of a POST without a body.
        if length == "0" || (length == nil && headers.value(.transferEncoding) == nil) { return ByteBuffer() }
        try check(headers, types)
        var tooLarge: Problem {
            Problem(.bodyTooLarge, "The body can be at most \(limit) bytes.", [.init("limit", .number("\(limit)"))])
        }
        if let length, let length = Int(length), length > limit { throw tooLarge }
        do {
            return try await request.body.collect(upTo: limit)
        } catch is NIOTooManyBytesError {
            throw tooLarge
        } catch {
            throw Problem(.malformedBody)
        }
    }

    private func check(_ headers: HTTPFields, _ types: [String]) throws(Problem) {
        if let coding = headers.value(.contentEncoding), coding != "identity" {
            throw Problem(.unsupportedMediaType, "Send the body without Content-Encoding.")
        }
        guard let type = headers.value(.contentType), type != types[0] else { return }
        let essence = type.prefix { $0 != ";" && $0 != " " }.lowercased()
        guard types.contains(essence) else {
            throw Problem(.unsupportedMediaType, "Send the body as \(types[0]).")
        }
    }
}

extension HTTPField.Name {
    /// The header that names the cluster that a version is from.
    static let cluster = HTTPField.Name.known("E164-Cluster")
    /// The header that takes the place of the home country for one request.
    static let country = HTTPField.Name.known("E164-Country")
}
