import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("API keys")
struct APIKeyTests {
    @Test("A token grants its key's permissions, and none after it is revoked or expires")
    func life() async throws {
        let fixture = try await RegistryFixture()
        let caller = try fixture.registry.apiKeys.authenticate(fixture.verizonToken)
        #expect(caller.role == .carrier)
        #expect(caller.ocn == RegistryFixture.verizon)
        let id = String(caller.actor.dropFirst("key:".count))
        _ = try await fixture.registry.apiKeys.change(
            id,
            name: nil,
            scopes: [.showNumber],
            expiresAt: .some(fixture.clock.now.adding(days: 1)),
            RegistryFixture.request("change", fixture.administrator)
        )
        #expect(try fixture.registry.apiKeys.authenticate(fixture.verizonToken).scopes == [.showNumber])
        fixture.clock.advance(days: 2)
        #expect(throws: AuthenticationError.expired) { try fixture.registry.apiKeys.authenticate(fixture.verizonToken) }
        _ = try await fixture.registry.apiKeys.revoke(id, RegistryFixture.request("revoke", fixture.administrator))
        #expect(throws: AuthenticationError.revoked) { try fixture.registry.apiKeys.authenticate(fixture.verizonToken) }
    }

    @Test("Anything other than an exact token is unknown")
    func unknownTokens() async throws {
        let fixture = try await RegistryFixture()
        let token = fixture.verizonToken
        var changed = token
        changed.removeLast()
        changed += token.hasSuffix("0") ? "1" : "0"
        for text in [
            "", "e164_", "e164__", "e164_abcd_", changed, token + "x", token.uppercased(), "e164_nobody_x", " ",
        ] {
            #expect(throws: AuthenticationError.unknownToken, "\(text)") {
                try fixture.registry.apiKeys.authenticate(text)
            }
        }
    }

    @Test("A retried request creates no second key, and only the response that created it shows the token")
    func replay() async throws {
        let fixture = try await RegistryFixture()
        let request = RegistryFixture.request("same", fixture.administrator)
        let draft = APIKeyDraft(name: "Twice", role: .carrier, ocn: RegistryFixture.telnyx)
        let first = try await fixture.registry.apiKeys.make(draft, request)
        #expect(!first.isReplay)
        let second = try await fixture.registry.apiKeys.make(draft, request)
        #expect(second.isReplay)
        #expect(first.token != nil)
        #expect(second.token == nil)
        #expect(first.key == second.key)
    }

    @Test("A carrier can list and create keys only for its own OCN")
    func carriers() async throws {
        let fixture = try await RegistryFixture()
        let visible = try fixture.registry.apiKeys.list(visibleTo: fixture.verizonCaller)
        #expect(visible.map(\.record.ocn) == [RegistryFixture.verizon])
        let foreign = APIKeyDraft(name: "x", role: .carrier, ocn: RegistryFixture.telnyx)
        let request = RegistryFixture.request("x", fixture.verizonCaller)
        #expect(await refusal { try await fixture.registry.apiKeys.make(foreign, request) } == .denied(.otherOCN))
    }

    @Test("The bootstrap key round-trips through its text form and is installed once")
    func bootstrap() async throws {
        let fixture = try await RegistryFixture()
        let (token, key) = BootstrapKey.make()
        let read = try #require(BootstrapKey(key.description))
        #expect(read == key)
        #expect(!key.description.contains(token.text))
        #expect(try await !fixture.registry.apiKeys.bootstrap(read).isReplay)
        #expect(try await fixture.registry.apiKeys.bootstrap(read).isReplay)
        #expect(try fixture.registry.apiKeys.authenticate(token.text).role == .systemAdministrator)
        #expect(BootstrapKey("x:y:z") == nil)
        #expect(
            BootstrapKey("UPPER:" + String(repeating: "00", count: 16) + ":" + String(repeating: "00", count: 32))
                == nil
        )
    }
}
