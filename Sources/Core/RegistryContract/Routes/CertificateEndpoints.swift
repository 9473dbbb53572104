import Numbering

/// The endpoints for STIR/SHAKEN certificates: the carriers' certificates, and the files that verifiers fetch.
public struct CertificateEndpoints: EndpointGroup {
    public let list = Endpoint<String, API.NoQuery, API.Page<API.SigningCertificate>>(
        .get, "/v1/ocns/{ocn}/certificates", "List a carrier's certificates", access: .optional
    )
    public let create = Endpoint<String, API.CarrierCertificateAddition, API.SigningCertificate>(
        .post, "/v1/ocns/{ocn}/certificates", "Add a carrier certificate", .versioned,
        statuses: [201], problems: [.ocnUnknown, .revoked], scope: .needs(.manageCertificates)
    )
    public let show = Endpoint<(String, String), API.NoQuery, API.SigningCertificate>(
        .get, "/v1/ocns/{ocn}/certificates/{certificate}",
        "Show a carrier certificate (append .pem to the fingerprint to download the file)",
        access: .optional, media: [chainType]
    )
    public let remove = Endpoint<(String, String), API.Unparsed, API.SigningCertificate>(
        .delete, "/v1/ocns/{ocn}/certificates/{certificate}", "Remove a carrier certificate", .versioned,
        problems: [.revoked], scope: .needs(.manageCertificates)
    )
    public let history = Endpoint<(String, String), API.HistoryQuery, API.History>(
        .get, "/v1/ocns/{ocn}/certificates/{certificate}/history", "List a carrier certificate's history",
        scope: .needs(.readHistory)
    )
    public let numberFile = Endpoint<(String, String), API.NoQuery, API.Unparsed>(
        .get, "/v1/numbers/{number}/certificates/{certificate}", "Download a number's certificate in PEM format",
        access: .ignored, media: [chainType], problems: fileProblems + [.number, .noSuchResource]
    )
    public let revocationList = Endpoint<Void, API.NoQuery, API.Unparsed>(
        .get, "/v1/certificates/revoked.crl", "Download the certificate revocation list (RFC 5280) in DER format",
        .needsCurrentCopy,
        access: .ignored, media: ["application/pkix-crl"], problems: fileProblems
    )
    public let revocationListPEM = Endpoint<Void, API.NoQuery, API.Unparsed>(
        .get, "/v1/certificates/revoked.pem", "Download the certificate revocation list in PEM format",
        .needsCurrentCopy,
        access: .ignored, media: ["application/x-pem-file"], problems: fileProblems
    )

    /// Source: RFC 8555, section 9.1.
    package static let chainType: Media = "application/pem-certificate-chain"
    private static let fileProblems: [ProblemCode] = [.field, .unknownField, .notReady]
}
