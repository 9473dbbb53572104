import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("Who learns of a legal hold", .inEachCountry)
struct HoldPrivacyTests {
    private let owned: OwnedNumber
    private var api: APIFixture { owned.api }
    private var path: String { OwnedNumber.path }

    init() async throws {
        owned = try await OwnedNumber()
    }

    private func hold(_ verb: String = "/lock") async throws {
        try await api.must(.post, path + verb, as: owned.root, #"{"locks": ["legal_hold"]}"#)
    }

    private func tells(_ reply: Reply) -> Bool {
        ["legal", "lockNumber", "registry_update"].contains { reply.text.contains($0) }
    }

    @Test("Its carrier, administrators and auditors see it, and its owner, other carriers and the public don't")
    func readers() async throws {
        try await hold()
        for reader in [owned.verizon, owned.root, try await owned.auditor()] {
            for read in [path, path + "/lock", path + "/history", path + "?version=2", "/v1/changes?kind=number"] {
                #expect(try await api.must(.get, read, as: reader).text.contains("legal_hold"), "\(read)")
            }
        }
        let hidden: [(reader: String?, reads: [String])] = [
            (nil, []), (owned.telnyx, ["/v1/changes?kind=number"]),
            (owned.acme, [path + "/history", path + "?version=2", "/v1/numbers", "/v1/numbers/export?format=csv"]),
        ]
        for (reader, reads) in hidden {
            for read in [path, path + "/lock"] + reads {
                let reply: Reply = try await api.ask(.get, read, as: reader)
                #expect(reply.status == 200 && !tells(reply), "\(read): \(reply.text)")
            }
        }
        try await hold("/unlock")
        #expect(try await !tells(api.must(.get, path + "/history", as: owned.acme)))
        #expect(try await !tells(api.must(.get, "/v1/changes?kind=number", as: owned.telnyx)))
    }

    @Test("The answer to its owner's own lock has only that lock")
    func ownLock() async throws {
        try await hold()
        #expect(try await api.must(.post, path + "/lock", as: owned.acme)["lock"] == ["subscriber_port"])
    }

    @Test("A preview doesn't show it to a carrier that gives the number away")
    func preview() async throws {
        try await api.must(.post, path + "/lock", as: owned.acme)
        try await hold()
        let reply: Reply = try await api.must(.post, path + "/release?dryRun=true&preview=true", as: owned.verizon)
        #expect(reply.text.contains("subscriber_port") && !tells(reply), "\(reply.text)")
    }

    @Test("An available number shows it only to the registry")
    func available() async throws {
        try await api.must(.post, path + "/release", as: owned.verizon)
        try await hold()
        api.core.clock.advance(days: 400)
        #expect(try await api.must(.get, path, as: owned.root)["lock"] == ["legal_hold"])
        for reader in [nil, owned.verizon] { #expect(try await api.ask(.get, path, as: reader)["lock"] == nil) }
    }

    @Test("A former carrier's erasure is refused without the reason, and an override doesn't show to the next owner")
    func erasure() async throws {
        try await api.must(.post, path + "/release", as: owned.verizon)
        api.core.clock.advance(days: 400)
        try await api.must(.post, path + "/allocate", as: owned.telnyx)
        try await api.must(.post, path + "/invite", as: owned.telnyx)
        _ = try await api.redeemLastCode(at: path)
        try await hold()
        let key = try await api.must(
            .post,
            "/v1/api-keys",
            as: owned.root,
            #"{"name": "eraser", "ocn": "9104", "scopes": ["eraseData"]}"#
        )
        let refused: Reply = try await api.ask(.post, path + "/erase", as: key["token"]?.string)
        #expect(refused.code == "locked" && !tells(refused), "\(refused.text)")
        _ = try await api.ask(.post, path + "/erase", as: owned.root, headers: [.known("Override-Hold"): "true"])
        #expect(try await api.must(.get, path + "/history", as: owned.telnyx).text.contains("legal hold overridden"))
        let subscriber: String = try await api.logIn("number", OwnedNumber.number)
        let history: Reply = try await api.must(.get, path + "/history", as: subscriber)
        #expect(history.text.contains("eraseData") && !tells(history), "\(history.text)")
    }

    @Test("A webhook names its operation only to the number's carrier")
    func webhook() async throws {
        try await hold()
        let page: NumberVersionPage = await api.core.registry.hooks.versions(after: 0, since: .epoch, limit: 1_000)
        let version: NumberVersion = try #require(page.versions.last)
        for (carrier, isTold) in [(RegistryFixture.verizon, true), (RegistryFixture.telnyx, false)] {
            let body: String = HookEventBody.text(NumberEvent(kind: .update, carriers: [carrier]), version)
            #expect(body.contains("lockNumber") == isTold)
        }
    }
}
