import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Certificates on a carrier's page")
struct CertificateTests {
    @Test("A carrier adds one, sees it and removes it; the public sees no form")
    func life() async throws {
        let web = try await WebFixture()
        #expect(try await web.post("/ocns/9104/certificates", as: .carrier, ["certificate": "x"]).status == 422)
        let form = ["certificate": "9104 first"]
        #expect(try await web.post("/ocns/9104/certificates", as: .carrier, form).status == 303)
        let page = try await web.ask(.get, "/ocns/9104", as: .carrier).text
        #expect(page.contains("tag-ok\">valid<"))
        #expect(!(try await web.ask(.get, "/ocns/9104")).text.contains("/certificates"))

        let certificate = try #require(web.core.registry.certificates.list(of: RegistryFixture.verizon).first)
        let path = "/ocns/9104/certificates/\(certificate.record.certificate.fingerprintText)/remove"
        #expect(page.contains(path))
        #expect(try await web.post(path, as: .carrier, [:]).status == 303)
        #expect(web.core.registry.certificates.list(of: RegistryFixture.verizon).isEmpty)
    }
}
