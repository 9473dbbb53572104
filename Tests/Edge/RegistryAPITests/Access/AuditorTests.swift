import Formats
import HTTPTypes
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Replication
import Testing

@Suite("Auditors")
struct AuditorTests {
    /// Read-only operations, and the password reset operations that are open to everyone.
    private static let permitted: Set<String> = [
        "POST /v1/numbers/lookup", "POST /v1/routes", "POST /v1/session", "DELETE /v1/session",
        "POST /v1/accounts/{mail}/reset", "POST /v1/numbers/{number}/reset",
    ]

    @Test("An auditor sees every carrier's numbers with their histories and ports, and can change nothing")
    func rights() async throws {
        let api = try await APIFixture()
        let root = api.core.administratorToken
        let made = try await api.ask(.post, "/v1/api-keys", as: root, #"{"name": "regulator", "role": "auditor"}"#)
        let token = try #require(made["token"]?.string, "\(made.text)")
        #expect(made["ocn"] == .null)
        let number = "/v1/numbers/+12122200123"
        _ = try await api.ask(.post, number + "/allocate", as: api.core.verizonToken, #"{"notes": "seen"}"#)
        for path in [
            number + "/history", "/v1/numbers?ocn=9104", "/v1/port-queue?ocn=9104", "/v1/changes", "/v1/cluster",
        ] {
            #expect(try await api.ask(.get, path, as: token).status == 200, "\(path)")
        }
        #expect(try await api.ask(.get, number, as: token)["notes"] == "seen")
        for path in ["/v1/accounts", "/v1/api-keys", "/v1/hooks", "/v1/outbox"] {
            #expect(try await api.ask(.get, path, as: token).status == 403, "\(path)")
        }
        let before = api.core.registers.status.settledThrough
        let configuration = APIConfiguration()
        for name in RegistryAPI.names(registry: api.core.registry, configuration: configuration) {
            let words = name.split(separator: " ").map(String.init)
            guard words[0] != "GET", !Self.permitted.contains(name), let method = HTTPRequest.Method(words[0]) else {
                continue
            }
            let path = words[1].replacing("{number}", with: "+12122200123").replacing("{ocn}", with: "9104")
                .replacing("{areaCode}", with: "212").replacing("{block}", with: "1212220-0")
                .replacing("{mail}", with: "jane@a.example").replacing("{kind}", with: "mail")
                .replacing("{id}", with: "abcd").replacing("{delivery}", with: "abcd")
            let reply = try await api.ask(method, path, as: token, "{}")
            #expect((400..<500).contains(reply.status), "\(name): \(reply.status)")
        }
        #expect(api.core.registers.status.settledThrough == before, "something was written")
    }
}
