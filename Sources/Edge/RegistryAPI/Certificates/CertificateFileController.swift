import FoundationEssentials
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry

/// What verifiers of signed calls fetch, without a log-in: the certificates of numbers, and the list of revoked ones.
///
/// Those of carriers are beside their other forms, in `OCNCertificateController`.
struct CertificateFileController: Sendable {
    let certificates: Certificates
    let callRoutes: Routes

    /// Source: RFC 8555, section 9.1.
    static let type = "application/pem-certificate-chain"
    static let ending = ".pem"
    /// How long a file may be used without asking again, in seconds: a port ends a certificate from one moment to the next.
    private static let age = 3_600

    /// Of all of them, which look at no token.
    private static let problems: [ProblemCode] = [.field, .unknownField, .notReady]

    var routes: [Route] {
        [
            Route(
                .get,
                "/v1/numbers/{number}/certificates/{certificate}",
                .unchecked,
                "Get a number's certificate as the file for verifiers",
                APIOperation(answers: [.text(Self.type)], problems: Self.problems + [.number, .noSuchResource]),
                handle: show
            ),
            Route(
                .get,
                "/v1/certificates/revoked.crl",
                .unchecked,
                "List revoked certificates (RFC 5280), in DER",
                APIOperation(answers: [.text("application/pkix-crl")], problems: Self.problems)
            ) {
                (call) throws(Problem) in
                try await list(call, type: "application/pkix-crl") { ByteBuffer(bytes: $0) }
            },
            Route(
                .get,
                "/v1/certificates/revoked.pem",
                .unchecked,
                "The same list in PEM",
                APIOperation(answers: [.text("application/x-pem-file")], problems: Self.problems)
            ) {
                (call) throws(Problem) in
                try await list(call, type: "application/x-pem-file") { ByteBuffer(string: Self.pem($0)) }
            },
        ]
    }

    private func show(_ call: APIRequest) throws(Problem) -> Response {
        _ = try call.query([])
        let name = try call.parameter("certificate")
        let number = try call.number()
        guard callRoutes.isReady else { throw Problem(.notReady, "another node may answer") }
        guard name.hasSuffix(Self.ending),
            let file = certificates.file(String(name.dropLast(Self.ending.count)), of: number)
        else { throw Problem(.noSuchResource, "the number has no such certificate, or has it no more") }
        return Self.response(file)
    }

    static func response(_ file: String) -> Response {
        Response(
            status: .ok,
            headers: [.contentType: type, .cacheControl: "public, max-age=\(age)"],
            body: .init(byteBuffer: ByteBuffer(string: file))
        )
    }

    private func list(
        _ call: APIRequest,
        type: String,
        _ body: ([UInt8]) -> ByteBuffer
    ) async throws(Problem) -> Response {
        _ = try call.query([])
        guard callRoutes.isReady else { throw Problem(.notReady, "another node may answer") }
        guard let signed = await certificates.revocationList() else {
            throw Problem(.notReady, "this node can't sign the list; another one may")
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
