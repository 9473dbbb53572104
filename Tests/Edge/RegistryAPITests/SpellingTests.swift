import Formats
import HTTPTypes
import Numbering
import RegistryContract
import RegistryTestSupport
import Testing

@Suite("Requests have one way to spell and to ask for a dry run")
struct SpellingTests {
    private let owned: OwnedNumber
    private var api: APIFixture { owned.api }

    init() async throws {
        owned = try await OwnedNumber()
    }

    @Test("Every British spelling in a request has an American one")
    func table() async throws {
        let document = try #require(try await api.ask(.get, "/v1/openapi.json").json)
        let paths = document["paths"]?.members ?? []
        let parameters = paths.flatMap { $0.value.members ?? [] }.compactMap { $0.value["parameters"] }
        // Only requests refuse unknown members.
        let bodies = (document["components"]?["schemas"]?.members ?? []).map(\.value)
            .filter { $0["additionalProperties"] == false }
        let texts = (paths.map { JSONValue.string($0.name) } + parameters + bodies).map(\.prettyText)
        let words = texts.flatMap { $0.matches(of: /"([^" ]+)"/).map { String($0.1) } }
        let british = words.filter { $0.contains(/ised|isation|[cC]entre|ancelled|icence|ghbour|ogue|geing/) }
        #expect(Set(british) == Set(Spelling.american.keys))
    }

    @Test("American names, values and paths work like the released ones")
    func american() async throws {
        let port = OwnedNumber.path + "/port"
        let twice = #"{"authorizedOn": "2026-01-02", "authorised_on": "2026-01-03"}"#
        #expect(try await api.ask(.post, port, as: owned.telnyx, twice).text.contains("only once"))
        let asked = try await api.must(.post, port, as: owned.telnyx, #"{"authorized_on": "2026-01-02"}"#)
        #expect(asked["number"]?["port"]?["authorisedOn"] == "2026-01-02")
        try await api.must(.post, port + "/cancel", as: owned.telnyx)
        try await api.must(.post, port, as: owned.telnyx, "{}")
        let rejected = try await api.must(.post, port + "/reject", as: owned.verizon, #"{"cause": "not-authorized"}"#)
        #expect(rejected["number"]?["port"]?["cause"] == "not-authorised")
        for (own, released) in [
            ("/v1/reports/utilization", "/v1/reports/utilisation"),
            ("/v1/available?rateCenter=NOWHERE", "/v1/available?rateCentre=NOWHERE"),
        ] {
            let (one, other) = (
                try await api.ask(.get, own, as: owned.root), try await api.ask(.get, released, as: owned.root)
            )
            #expect(one.text == other.text && one.status != 404)
        }
    }

    @Test("The parameter dryRun works where the body has that member", arguments: ["", #", "dry_run": false"#])
    func dryRun(member: String) async throws {
        let (numbers, due) = (#""numbers": ["\#(OwnedNumber.number)"]"#, api.core.clock.now.adding(days: 14))
        let before = try await api.must(.get, OwnedNumber.path, as: owned.verizon).text
        for (path, token, members, outcome) in [
            ("/v1/port-ins", owned.telnyx, numbers, "not-placed"),
            ("/v1/port-ins", owned.telnyx, numbers + #", "dueAt": "\#(due)""#, "not-placed"),
            ("/v1/orders", owned.verizon, numbers + #", "operation": "release""#, #""outcome":"possible""#),
        ] {
            let reply = try await api.must(.post, path + "?dryRun=true", as: token, "{\(members)\(member)}")
            #expect(reply.text.contains(outcome), "\(reply.text)")
            #expect(try await api.ask(.post, path + "?dryRun=yes", as: token, "{\(members)}").status == 422)
        }
        #expect(try await api.must(.get, OwnedNumber.path, as: owned.verizon).text == before)
        #expect(try await api.must(.post, "/v1/port-ins?dryRun=false", as: owned.telnyx, "{\(numbers)}").status == 201)
    }
}
