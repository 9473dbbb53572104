import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("The public directory")
struct DirectoryTests {
    private func held(_ limits: RegistryLimits = RegistryFixture.limits) async throws -> APIFixture {
        let api = try await APIFixture(limits: limits)
        let body = #"{"cnam": "JANE DOE", "location_zip": "10025"}"#
        let taken = try await api.ask(.post, "/v1/numbers/+12122200123/allocate", as: api.core.verizonToken, body)
        #expect(taken.status == 201)
        return api
    }

    @Test(
        "RDAP names only the carrier, whether queried by number or by DNS name",
        arguments: ["number/+12122200123", "number/212-220-0123", "domain/3.2.1.0.0.2.2.2.1.2.1.e164.arpa"]
    )
    func found(path: String) async throws {
        let api = try await held()
        let reply = try await api.ask(.get, "/rdap/" + path)
        #expect(reply.status == 200, "\(reply.text)")
        #expect(reply["objectClassName"] == "domain" && reply["handle"] == "+12122200123")
        #expect(reply["ldhName"] == "3.2.1.0.0.2.2.2.1.2.1.e164.arpa")
        #expect(reply["status"] == ["active"])
        #expect(reply["entities"]?.elements?.first?["handle"] == "9104")
        #expect(reply.headers[.contentType] == "application/rdap+json")
        #expect(!reply.text.contains("JANE") && !reply.text.contains("10025"))
    }

    @Test("Unknown numbers, invalid numbers, and rate-limited clients get different responses")
    func refused() async throws {
        var limits = RegistryFixture.limits
        limits.directoryPerAddress = RateLimit(burst: 2, perMinute: 1)
        let api = try await held(limits)
        #expect(try await api.ask(.get, "/rdap/number/+12122200124").code == "not-assigned")
        #expect(try await api.ask(.get, "/rdap/number/--").code == "number")
        #expect(try await api.ask(.get, "/rdap/number/+12122200123").status == 200)
        #expect(try await api.ask(.get, "/rdap/number/+12122200123").code == "rate-limited")
        #expect(try await api.ask(.get, "/rdap/help").status == 200)
    }

    @Test(
        "RDAP's statuses and errors follow its RFCs",
        arguments: [
            ("number/+12122200123?cachebust=1", 200), ("number/+12122200124", 404), ("number/--", 400),
            ("domain/example.com", 404), ("domain/x.y.e164.arpa", 404), ("entity/9104", 501), ("ip/192.0.2.0/24", 501),
            ("domains?name=a*", 501), ("nothing", 400),
        ]
    )
    func statuses(path: String, status: Int) async throws {
        let reply = try await held().ask(.get, "/rdap/" + path)
        #expect(reply.status == status, "\(reply.text)")
        #expect(reply.headers[.contentType] == "application/rdap+json")
        #expect(reply.headers[.accessControlAllowOrigin] == "*")
        #expect(reply["rdapConformance"] == ["rdap_level_0"])
        #expect(reply["errorCode"] == (status == 200 ? nil : .number("\(status)")))
    }

    @Test("Whois responds with lines of text")
    func whois() async throws {
        let api = try await held()
        let configuration = APIConfiguration()
        let answer = WhoisAnswer(directory: api.core.registry.directory, configuration: configuration)
        for question in ["+12122200123", "212 220 0123", "3.2.1.0.0.2.2.2.1.2.1.e164.arpa."] {
            let text = answer.text(question, from: nil)
            #expect(text.hasPrefix("number:     +12122200123\r\ncarrier:    9104\r\n"), "\(text)")
            #expect(!text.contains("JANE"))
        }
        #expect(answer.text("+12122200124", from: nil) == "% +12122200124 is not assigned.\r\n")
        #expect(
            answer.text("hello", from: nil).hasPrefix("% The number contains letters where digits are expected.\r\n")
        )
    }
}
