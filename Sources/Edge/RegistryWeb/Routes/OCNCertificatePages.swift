import Hummingbird
import Numbering
import Registry

/// A carrier's call signing certificates, on the carrier's page.
struct OCNCertificatePages: Sendable {
    let page: OCNPages

    var handlers: [PageHandler] {
        [
            PageHandler(.post, "/ocns/{ocn}/certificates", .operation(.manageCertificates)) { request in
                let text = request.form.raw("certificate") ?? ""
                return try await page.change(request, "Added.") { ocn, command in
                    try await page.certificates.add(text, to: ocn, command)
                }
            },
            PageHandler(
                .post,
                "/ocns/{ocn}/certificates/{certificate}/remove",
                .operation(.manageCertificates)
            ) { request in
                let name = try request.parameter("certificate")
                let notice = "Certificate removed. It will be listed as revoked within minutes."
                return try await page.change(request, notice) {
                    try await page.certificates.remove(name, of: $0, $1)
                }
            },
        ]
    }
}

/// A carrier's certificate as its page shows it.
enum CertificateDisplay {
    static func make(_ record: CarrierCertificate, _ site: Site) -> Display {
        let certificate = record.certificate
        let status = certificate.status(at: site.records.now)
        return [
            "status": status.rawValue, "isGood": status == .valid, "until": site.timeDisplay(certificate.notAfter),
            "fingerprint": certificate.fingerprintText,
            "address": site.certificates.address(of: certificate, record.ocn) ?? "",
        ]
    }
}
