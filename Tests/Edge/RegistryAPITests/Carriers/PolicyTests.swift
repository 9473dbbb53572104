import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

@Suite("The policy in the API")
struct PolicyTests {
    @Test("The policy is shown, changed by version, rehearsed, and has a history")
    func lifeCycle() async throws {
        let api = try await APIFixture()
        let (root, carrier) = (api.core.administratorToken, api.core.verizonToken)
        #expect(try await api.ask(.get, "/v1/policy").status == 401)
        #expect(try await api.ask(.get, "/v1/policy/history", as: carrier)["versions"] == .array([]))
        let body = #"{"settings": {"porting.holidays": "2026-12-31 2026-12-24"}}"#
        #expect(try await api.ask(.patch, "/v1/policy", as: carrier, body).status == 403)
        #expect(try await api.ask(.patch, "/v1/policy?dryRun=true", as: root, body).status == 200)
        #expect(try await api.ask(.get, "/v1/policy", as: carrier)["version"] == .number("0"))
        let changed = try await api.ask(.patch, "/v1/policy", as: root, body)
        #expect(
            changed.text.contains("2026-12-24, 2026-12-31") && changed["version"] == .number("1"),
            "\(changed.text)"
        )
        let reset = #"{"settings": {"holidays": "default"}}"#
        #expect(try await api.ask(.patch, "/v1/policy", as: root, reset, headers: [.ifMatch: "\"7\""]).status == 412)
        #expect(try await api.ask(.patch, "/v1/policy", as: root, reset, headers: [.ifMatch: "\"1\""]).status == 200)
        let history = try await api.ask(.get, "/v1/policy/history?verify=true", as: carrier)
        let last = history["versions"]?.elements?.last?["changes"]?.elements
        #expect(last?.count == 1 && last?.first?["new"] == .string("none"), "\(history.text)")
        #expect(history["verified"] == .bool(true))
    }

    @Test(
        "A wrong setting is refused with its cause",
        arguments: [
            (#""porting.pinDay": "3""#, "did you mean porting.pinDays?"), (#""pinDays": "31""#, "from 1 to 30"),
            (#""holidays": "12/24/2026""#, "2026-12-24"), (#""passkeysFor": "subscriber""#, "ocnManager"),
            (#""pinDays": "3", "porting.pinDays": "4""#, "more than once"),
        ]
    )
    func wrong(setting: String, cause: String) async throws {
        let api = try await APIFixture()
        let reply = try await api.ask(
            .patch,
            "/v1/policy",
            as: api.core.administratorToken,
            "{\"settings\": {\(setting)}}"
        )
        #expect(reply.status == 422 && reply.text.contains(cause), "\(reply.text)")
    }
}
