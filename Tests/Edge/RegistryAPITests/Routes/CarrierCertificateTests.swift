import Formats
import HTTPTypes
import Numbering
import RegistryTestSupport
import Testing

@Suite("Carrier certificates over HTTP")
struct CarrierCertificateTests {
    private static let path = "/v1/ocns/9104/certificates"

    @Test("A carrier adds a certificate, verifiers fetch it without logging in, and a removed one is gone")
    func life() async throws {
        let api = try await APIFixture()
        let token = api.core.verizonToken
        let body = #"{"certificate": "9104 first"}"#
        #expect(try await api.ask(.post, Self.path, as: api.core.telnyxToken, body).status == 403)
        let added = try await api.ask(.post, Self.path, as: token, body)
        #expect(added.status == 201 && added["status"]?.string == "valid")
        let fingerprint = try #require(added["fingerprint"]?.string)
        #expect(try await api.ask(.get, Self.path)["items"]?.elements?.count == 1)

        let file = try await api.ask(.get, "\(Self.path)/\(fingerprint).pem")
        #expect(file.status == 200 && file.text.hasPrefix("9104 first"))
        #expect(file.headers[.cacheControl] == "public, max-age=3600")
        #expect(try await api.ask(.get, "/metrics").text.contains("e164_carrier_certificate_remaining_days{") == false)
        api.core.clock.advance(days: 80)
        let metrics = try await api.ask(.get, "/metrics").text
        #expect(metrics.contains("e164_carrier_certificate_remaining_days{ocn=\"9104\"} 10\n"))

        let short = "\(Self.path)/\(fingerprint.prefix(8))"
        #expect(try await api.ask(.delete, short, as: token)["status"]?.string == "removed")
        #expect(try await api.ask(.get, "\(Self.path)/\(fingerprint).pem").status == 404)
        #expect(try await api.ask(.post, Self.path, as: token, body).code == "revoked")
    }

    @Test("A number's certificate is fetched by its fingerprint, as long as the number has it")
    func number() async throws {
        let api = try await APIFixture()
        let token = api.core.verizonToken
        let path = "/v1/numbers/+12122200123"
        _ = try await api.ask(.post, path + "/allocate", as: token)
        let set = try await api.ask(.patch, path, as: token, #"{"certificate": "+12122200123"}"#)
        let fingerprint = try #require(set["certificate"]?["fingerprint"]?.string)
        #expect(try await api.ask(.get, "\(path)/certificates/\(fingerprint).pem").status == 200)
        #expect(try await api.ask(.get, "\(path)/certificates/\(fingerprint.dropLast(2))00.pem").status == 404)
        _ = try await api.ask(.patch, path, as: token, #"{"certificate": null}"#)
        #expect(try await api.ask(.get, "\(path)/certificates/\(fingerprint).pem").status == 404)
        #expect(try await api.ask(.get, "/v1/certificates/revoked.pem").code == "not-ready", "nobody signs here")
    }
}
