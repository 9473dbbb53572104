import Formats
import HTTPTypes
import Registry
import RegistryAPI
import RegistryTestSupport
import Replication
import Testing

@Suite("Previews of losses", .inEachCountry) struct PreviewTests {
    private let api: APIFixture
    private let carrier: String
    private let number = "/v1/numbers/\(home)2122200123"

    /// Acme has the number, with a caller name, a location and a PIN.
    init() async throws {
        api = try await APIFixture()
        carrier = api.core.verizonToken
        let fields = #"{"cnam": "ACME", "location_zip": "10025", "location": "Lobby", "tags": ["a"], "customer": "A"}"#
        let steps = [
            ("/v1/customers", #"{"name": "Acme", "reference": "A"}"#),
            ("/v1/customers", #"{"name": "Bolt", "reference": "B"}"#),
            (number + "/allocate", fields), (number + "/pin", "{}"),
        ]
        for (path, body) in steps {
            let reply = try await api.ask(.post, path, as: carrier, body)
            try #require(reply.status == 201, "\(reply.text)")
        }
    }

    /// Returns the losses as `field: old -> new`, and checks that nothing was written.
    private func losses(
        _ method: HTTPRequest.Method,
        _ path: String,
        _ body: String? = "{}",
        as token: String? = nil
    ) async throws -> [String] {
        let before = try await api.ask(.get, number, as: carrier).text
        let reply = try await api.ask(method, path + "?preview=true&dryRun=true", as: token ?? carrier, body)
        try #require(reply.status == 203 && reply.headers[.dryRun] == "true", "\(reply.text)")
        #expect(try await api.ask(.get, number, as: carrier).text == before)
        let records = try #require(reply["records"]?.elements)
        return records.flatMap { $0["losses"]?.elements ?? [] }.map { loss in
            "\(loss["field"]?.string ?? ""): \(loss["old"]?.string ?? "-") -> \(loss["new"]?.string ?? "-")"
        }
    }

    @Test("Moving a number to another customer lists every loss, alone and in an order")
    func customerChange() async throws {
        let alone = try await losses(.patch, number, #"{"customer": "B"}"#)
        let expected = ["cnam: ACME -> -", "location_zip: 10025 -> -", "location: Lobby -> -", "pin: - -> -"]
        #expect(alone.filter { !$0.hasPrefix("customer: 9104-") } == expected && alone.count == 5)
        for dryRun in ["true", "false"] {
            let order = """
                {"operation": "update", "numbers": ["\(home)2122200123", "\(home)2122200999"], "fields": {"customer": "B"},
                 "dryRun": \(dryRun)}
                """
            #expect(try await losses(.post, "/v1/orders", order) == alone)
        }
    }

    @Test("An order that is refused as a whole loses nothing", arguments: [true, false])
    func allOrNothing(isDryRun: Bool) async throws {
        func order(_ numbers: String) -> String {
            #"{"operation": "release", "numbers": [\#(numbers)], "allOrNothing": true, "dryRun": \#(isDryRun)}"#
        }
        #expect(try await losses(.post, "/v1/orders", order(#""\#(home)2122200123""#)).contains("pin: - -> -"))
        #expect(try await losses(.post, "/v1/orders", order(#""\#(home)2122200123", "\#(home)2122200999""#)).isEmpty)
    }

    @Test("A preview fails if it would leave out a number that could not be read")
    func partial() async throws {
        try await api.must(.post, "/v1/numbers/\(home)2122200124/allocate", as: carrier)
        let order =
            #"{"operation": "release", "numbers": ["\#(home)2122200123", "\#(home)2122200124"], "dryRun": true}"#
        api.core.registers.refuseReads(of: RegisterKey("n\(home.code)2122200124"))
        let reply = try await api.ask(.post, "/v1/orders?preview=true&dryRun=true", as: carrier, order)
        #expect(reply.status == 503, "\(reply.text)")
    }

    @Test("Filling an empty field, extending a list and returning to service lose nothing")
    func nothingLost() async throws {
        #expect(try await losses(.patch, number, #"{"notes": "new", "tags": ["a", "b"], "cnam": "ACME"}"#).isEmpty)
        #expect(try await losses(.post, number + "/suspend") == ["state: assigned -> suspended"])
        #expect(try await api.ask(.post, number + "/suspend", as: carrier, "{}").status == 200)
        #expect(try await losses(.post, number + "/resume").isEmpty)
    }

    @Test("A new PIN is previewed without creating a secret")
    func secrets() async throws {
        #expect(try await losses(.post, number + "/pin") == ["pin: - -> changed"])
        #expect(try await losses(.post, "/v1/customers/A/pin") == ["pin: - -> changed"])
    }

    @Test("Reference data is previewed too")
    func referenceData() async throws {
        let root = api.core.administratorToken
        #expect(try await losses(.patch, "/v1/customers/B", #"{"name": "Nut"}"#) == ["name: Bolt -> Nut"])
        #expect(try await losses(.delete, "/v1/customers/B", nil).contains("status: active -> removed"))
        let deactivation = try await losses(.patch, "/v1/ocns/9104", #"{"status": "inactive"}"#, as: root)
        #expect(deactivation == ["status: active -> closing"])
        let block = #"{"block": "\#(home.block("212220-1"))", "ocn": "9104"}"#
        #expect(try await api.ask(.post, "/v1/blocks", as: root, block).status == 201)
        let moved = try await losses(
            .post,
            "/v1/blocks/\(home.block("212220-1"))/transfer",
            #"{"ocn": "073H"}"#,
            as: root
        )
        #expect(moved.contains("ocn: 9104 -> 073H"))
        let hook = try await api.ask(.post, "/v1/hooks", as: root, #"{"url": "https://a.example/e", "ocn": "9104"}"#)
        let path = "/v1/hooks/" + (try #require(hook["id"]?.string, "\(hook.text)"))
        #expect(try await losses(.post, path + "/secret", nil, as: root) == ["secret: - -> changed"])
        #expect(try await losses(.delete, path, nil, as: root).contains("state: active -> removed"))
    }

    @Test("A preview shows no value that its caller can't read")
    func privacy() async throws {
        let body = #"{"name": "releases", "role": "carrier", "ocn": "9104", "scopes": ["releaseNumber"]}"#
        let made = try await api.ask(.post, "/v1/api-keys", as: api.core.administratorToken, body)
        let lines = try await losses(.post, number + "/release", as: try #require(made["token"]?.string))
        #expect(lines.contains("customer: - -> -") && !lines.joined().contains("9104-"))
        let stranger = try await api.ask(
            .post,
            number + "/release?preview=true&dryRun=true",
            as: api.core.telnyxToken,
            "{}"
        )
        #expect(stranger.code == "not-holder")
    }

    @Test("preview=false is the same as no preview")
    func withoutPreview() async throws {
        let trial = try await api.must(.post, number + "/release?preview=false&dryRun=true", as: carrier, "{}")
        #expect(trial.status == 200 && trial.headers[.dryRun] == "true")
        try await api.must(.post, number + "/pin?preview=false", as: carrier, "{}")
        #expect(try await api.must(.post, number + "/release?preview=false", as: carrier, "{}")["state"] == "aging")
    }

    @Test("A preview that can't be given is refused, not ignored")
    func refused() async throws {
        let requests = [
            (number + "/port?preview=true&dryRun=true", "{}"), (number + "/pin?preview=yes", "{}"),
            (number + "/pin?preview=true", "{}"),
            ("/v1/orders?preview=true&dryRun=true", #"{"operation": "release", "where": {"all": true}}"#),
        ]
        for (path, body) in requests {
            let reply = try await api.ask(.post, path, as: carrier, body)
            #expect(reply.status == 422 && reply["field"]?.string == "preview", "\(path): \(reply.text)")
        }
    }
}
