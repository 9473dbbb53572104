import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

@Suite("Requests that can take several forms")
struct RequestFormTests {
    @Test("A login must have exactly one pair of credentials")
    func logIn() async throws {
        let api = try await APIFixture()
        for (body, code, field) in [
            (#"{"mail": "jane@verizon.example", "number": "+12122200123", "password": "x"}"#, "field", "mail"),
            (#"{"mail": "jane@verizon.example", "password": "x", "verifier": "y"}"#, "unknown-field", "verifier"),
            (#"{"code": "x", "verifier": "y", "password": "z"}"#, "unknown-field", "password"),
            (#"{"code": "x"}"#, "field", "verifier"),
        ] {
            let reply = try await api.ask(.post, "/v1/session", body)
            #expect(reply.code == code && reply["field"]?.string == field, "\(body): \(reply.text)")
        }
    }

    @Test("A membership change rejects the members of another kind of change")
    func membership() async throws {
        let api = try await APIFixture()
        let body = #"{"change": "remove", "node": "2", "replacing": "3"}"#
        let reply = try await api.ask(.post, "/v1/cluster/membership", as: api.core.administratorToken, body)
        #expect(reply.code == "unknown-field" && reply["field"]?.string == "replacing", "\(reply.text)")
    }

    @Test("The readiness check ignores the parameters that a load balancer adds")
    func readiness() async throws {
        let api = try await APIFixture()
        #expect(try await api.ask(.get, "/readyz?probe=&for=reads&probe=2").status == 200)
        #expect(try await api.ask(.get, "/readyz?probe=1&for=tea").status == 422)
    }

    @Test("The login schemas have nothing that stops a client generator from building their models")
    func generatedClients() async throws {
        let document = try await APIFixture().ask(.get, "/v1/openapi.json")
        let schemas = try #require(document["components"]?["schemas"])
        #expect(try #require(schemas["LogIn"])["oneOf"] == nil)
        for name in ["OpenedSession", "WhoAmI"] {
            #expect(schemas[name]?["properties"]?["scopes"]?["items"] != nil, "\(name)")
        }
    }
}
