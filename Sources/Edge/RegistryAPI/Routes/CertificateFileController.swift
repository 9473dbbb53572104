import FoundationEssentials
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Serves the public files that verifiers of signed calls fetch: number certificates and the revocation list.
///
/// `OCNCertificateController` serves carrier certificates.
struct CertificateFileController: Controller {
    let registry: Registry

    static let ending = ".pem"
    /// How long a certificate may be cached, in seconds. The time is short because a port can revoke the certificate at
    /// any time.
    private static let age = 3_600

    var handlers: [Handler] {
        let api = API.v1.certificates
        return [
            Handler(api.numberFile, show), handler(api.revocationList) { ByteBuffer(bytes: $0) },
            handler(api.revocationListPEM) { ByteBuffer(string: Self.pem($0)) },
        ]
    }

    /// Returns the handler that serves the revocation list in one format.
    private func handler(
        _ endpoint: Endpoint<Void, API.NoQuery, API.Unparsed>,
        _ body: @escaping @Sendable ([UInt8]) -> ByteBuffer
    ) -> Handler {
        Handler(endpoint) { call in
            Reply(raw: try await list(call, type: endpoint.details.media[0].type, body))
        }
    }

    private func show(_ call: APIRequest) throws -> Reply<API.Unparsed> {
        let name = try call.parameter("certificate")
        // A published address has the country code but no plus sign, whatever the home country is.
        let published = TelephoneNumber(digits: try call.parameter("number"))
        let typed = published == nil ? try call.number() : try? call.number()
        guard routes.isReady else { throw Problem.notServing(routes) }
        let find = { certificates.file(String(name.dropLast(Self.ending.count)), of: $0) }
        guard name.hasSuffix(Self.ending), let file = published.flatMap(find) ?? typed.flatMap(find)
        else { throw Problem(.noSuchResource, "The number does not have this certificate, or no longer has it.") }
        return Reply(raw: Self.response(file))
    }

    static func response(_ file: String) -> Response {
        Response(
            status: .ok,
            headers: [.contentType: CertificateEndpoints.chainType.type, .cacheControl: "public, max-age=\(age)"],
            body: .init(byteBuffer: ByteBuffer(string: file))
        )
    }

    private func list(
        _ call: APIRequest,
        type: String,
        _ body: ([UInt8]) -> ByteBuffer
    ) async throws(Problem) -> Response {
        guard routes.isReady else { throw .notServing(routes) }
        // Unlike a route, the list needs the index.
        guard !call.records.isRebuildingIndex else { throw call.configuration.notReady(call.records) }
        guard let signed = await certificates.revocationList() else {
            throw Problem(.notReady, "This node cannot sign the revocation list. Retry on another node.")
        }
        let now = call.records.now.millisecondsSinceEpoch
        let end = signed.list.replacedAt.millisecondsSinceEpoch
        return Response(
            status: .ok,
            headers: [
                .contentType: type, .cacheControl: "public, max-age=\(end > now ? (end - now) / 1_000 : 0)",
                .eTag: "\"\(signed.list.number)\"",
            ],
            body: .init(byteBuffer: body(signed.bytes))
        )
    }

    private static func pem(_ bytes: [UInt8]) -> String {
        let text = Data(bytes).base64EncodedString(options: [.lineLength64Characters, .endLineWithLineFeed])
        return "-----BEGIN X509 CRL-----\n\(text)\n-----END X509 CRL-----\n"
    }
}
