import Hummingbird
import Numbering
import Registry
import RegistryAPI

/// A carrier's call signing certificates, on the carrier's page.
struct OCNCertificatePages: Sendable {
    let page: OCNPages

    var routes: [PageRoute] {
        [
            PageRoute(.post, "/ocns/{ocn}/certificates", .operation(.manageCertificates)) { visit in
                let text = visit.form.raw("certificate") ?? ""
                return try await change(visit, "Added.") { ocn, request in
                    await page.certificates.add(text, to: ocn, request)
                }
            },
            PageRoute(
                .post,
                "/ocns/{ocn}/certificates/{certificate}/remove",
                .operation(.manageCertificates)
            ) { visit in
                let name = try visit.parameter("certificate")
                return try await change(visit, "Certificate removed. It will be listed as revoked within minutes.") {
                    await page.certificates.remove(name, of: $0, $1)
                }
            },
        ]
    }

    private func change(
        _ visit: PageRequest,
        _ notice: String,
        _ change: (OCN, RegistryRequest) async -> Answer<Versioned<CarrierCertificate>>
    ) async throws -> Response {
        let ocn = try page.ocn(visit)
        do {
            let start = ContinuousClock.now
            let entry = try await change(ocn, visit.command()).value(visit.site)
            return visit.redirect(
                "/ocns/\(ocn)",
                notice: notice + "|" + DecisionWords.make(entry.version, start, visit.site)
            )
        } catch let explanation as Explanation where !explanation.isUnknown {
            return try await page.show(visit, problem: explanation)
        }
    }
}

/// A carrier's certificate as its page shows it.
enum CertificateModel {
    static func make(_ record: CarrierCertificate, _ site: Site) -> Model {
        let certificate = record.certificate
        let status = certificate.status(at: site.records.now)
        return [
            "status": status.rawValue, "isGood": status == .valid, "until": site.timeModel(certificate.notAfter),
            "fingerprint": certificate.fingerprintText,
            "address": site.records.address(of: certificate, record.ocn) ?? "",
        ]
    }
}
