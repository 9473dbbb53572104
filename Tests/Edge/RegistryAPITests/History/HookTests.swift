import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryAPI
import RegistryTestSupport
import Replication
import Testing

@Suite("Webhooks over HTTP")
struct HookTests {
    private let draft = #"{"url": "https://Carrier.example/events", "kinds": ["port"]}"#

    /// A stub for a node's delivery queue.
    private struct Deliveries: HookDeliveries {
        func problem(of address: WebAddress) -> String? { address.isSecure ? nil : "must begin with https://" }

        func deliveries(of hook: String) async -> [HookDelivery] { [Self.delivery("number.port")] }

        func failingHooks() -> Set<String> { [] }

        func test(_ hook: HookRecord, request: Numbering.RequestID) async -> HookDelivery? { Self.delivery("test") }

        func resend(_ delivery: String, of hook: HookRecord, request: Numbering.RequestID) async -> HookDelivery? {
            delivery == "d1" ? Self.delivery("number.port") : nil
        }

        private static func delivery(_ type: String) -> HookDelivery {
            HookDelivery(
                id: "d1",
                event: "e1",
                type: type,
                node: 1,
                state: "sent",
                attempts: 1,
                queuedAt: .epoch,
                time: .epoch,
                answer: "200 thanks",
                body: "{}"
            )
        }
    }

    @Test("The secret is shown once and appears nowhere else, not even in stored records")
    func secret() async throws {
        let api = try await APIFixture()
        let carrier = api.core.verizonToken
        let made = try await api.ask(.post, "/v1/hooks", as: carrier, draft, key: "one")
        #expect(made.status == 201 && made["url"] == "https://carrier.example/events" && made["ocn"] == "9104")
        let secret = try #require(made["secret"]?.string)
        #expect(secret.hasPrefix("whsec_") && secret.count == 50)
        let id = try #require(made["id"]?.string)
        let repeated = try await api.ask(.post, "/v1/hooks", as: carrier, draft, key: "one")
        #expect(repeated["id"]?.string == id && repeated["secret"] == .null && repeated["note"] != nil)
        let renewed = try await api.ask(.post, "/v1/hooks/\(id)/secret", as: carrier)
        let second = try #require(renewed["secret"]?.string)
        #expect(second != secret)
        let hook = try #require(api.core.registry.hooks.active(id))
        #expect(await api.core.registry.hooks.secrets(of: hook).map(\.text) == [second, secret])
        api.core.clock.advance(days: 1)
        #expect(await api.core.registry.hooks.secrets(of: hook).map(\.text) == [second])
        let bytes = await api.core.registry.hooks.secrets(of: hook)[0].bytes
        for register in await api.core.registers.scan(prefix: "w", after: nil, limit: 10) {
            let content = register.accepted.version.content
            #expect(!content.indices.contains { content[$0...].starts(with: bytes) }, "\(register.key)")
        }
        for path in ["/v1/hooks", "/v1/hooks/\(id)", "/v1/changes", "/v1/hooks/\(id)/deliveries"] {
            let reply = try await api.ask(.get, path, as: api.core.administratorToken)
            #expect(!reply.text.contains("whsec_") && !reply.text.contains("\"secret\""), "\(path)")
        }
    }

    @Test("A carrier manages its own webhooks and sees no others")
    func owners() async throws {
        let api = try await APIFixture()
        api.core.registry.hooks.show(Deliveries())
        let (own, other) = (api.core.verizonToken, api.core.telnyxToken)
        let id = try #require(try await api.ask(.post, "/v1/hooks", as: own, draft)["id"]?.string)
        let path = "/v1/hooks/" + id
        #expect(try await api.ask(.get, "/v1/hooks", as: own)["items"]?.elements?.count == 1)
        #expect(try await api.ask(.get, "/v1/hooks", as: other)["items"]?.elements?.count == 0)
        #expect(try await api.ask(.get, "/v1/hooks").status == 401)
        let asks: [(HTTPRequest.Method, String)] = [
            (.get, ""), (.get, "/deliveries"), (.post, "/test"), (.post, "/deliveries/d1/resend"), (.post, "/secret"),
        ]
        for (method, end) in asks {
            #expect(try await api.ask(method, path + end, as: other).status == 404, "\(method) \(end)")
            #expect(try await api.ask(method, path + end, as: own).status == 200, "\(method) \(end)")
        }
        #expect(try await api.ask(.post, path + "/deliveries/d2/resend", as: own).status == 404)
        #expect(try await api.ask(.delete, path, as: other).status == 403)
        #expect(
            try await api.ask(.post, "/v1/hooks", as: own, #"{"url": "https://a.example/", "ocn": "073H"}"#).status
                == 403
        )
        let everybodys = try await api.ask(.post, "/v1/hooks", as: api.core.administratorToken, draft)
        #expect(everybodys.status == 201 && everybodys["ocn"] == .null)
    }

    @Test("A webhook can be paused, updated, and removed, and an unusable URL is rejected immediately")
    func changes() async throws {
        let api = try await APIFixture()
        api.core.registry.hooks.show(Deliveries())
        let carrier = api.core.verizonToken
        let path =
            "/v1/hooks/" + (try #require(try await api.ask(.post, "/v1/hooks", as: carrier, draft)["id"]?.string))
        let paused = try await api.ask(
            .patch,
            path,
            as: carrier,
            #"{"state": "paused", "kinds": ["update", "release"]}"#
        )
        #expect(paused["state"] == "paused" && paused["kinds"] == ["release", "update"] && paused["version"] == 2)
        let bodies = [
            #"{"state": "removed"}"#, #"{"kinds": []}"#, #"{"kinds": ["all"]}"#, #"{"url": "http://a.example/"}"#,
            #"{"url": "javascript:alert(1)"}"#, #"{"secret": "whsec_x"}"#,
        ]
        for body in bodies { #expect(try await api.ask(.patch, path, as: carrier, body).status == 422, "\(body)") }
        #expect(try await api.ask(.delete, path, as: carrier)["state"] == "removed")
        #expect(try await api.ask(.get, path, as: carrier).status == 404)
        #expect(try await api.ask(.get, "/v1/hooks", as: carrier)["items"]?.elements?.count == 0)
    }

    @Test("The number of webhooks per carrier is limited")
    func limit() async throws {
        let api = try await APIFixture()
        for index in 0..<Hooks.limit {
            let reply = try await api.ask(.post, "/v1/hooks", as: api.core.verizonToken, draft, key: "k\(index)")
            #expect(reply.status == 201)
        }
        #expect(try await api.ask(.post, "/v1/hooks", as: api.core.verizonToken, draft, key: "more").status == 422)
        #expect(try await api.ask(.post, "/v1/hooks", as: api.core.verizonToken, draft, key: "k0").status == 201)
        #expect(try await api.ask(.post, "/v1/hooks", as: api.core.telnyxToken, draft).status == 201)
    }
}
