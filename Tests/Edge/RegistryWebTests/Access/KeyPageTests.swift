import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("API keys and former numbers in the console")
struct KeyPageTests {
    @Test("Revoking a key names the keys that it made, and can keep them", arguments: [true, false])
    func revocation(keeps: Bool) async throws {
        let web = try await WebFixture()
        let keys = web.core.registry.apiKeys
        let draft = APIKeyDraft(name: "Billing <night>", role: .carrier, ocn: RegistryFixture.verizon)
        let made = try await keys.make(draft, RegistryFixture.request("child", web.core.verizonCaller))
        let (child, token) = (made.key.record, try #require(made.token).text)

        let page = try await web.ask(.get, "/keys", as: .carrier).text
        #expect(page.contains("are revoked too: Billing &lt;night&gt; (\(child.id))."))
        #expect(page.contains("Revoke only this key"))
        let reply = try await web.post(
            "/keys/\(child.makers[0])/revoke",
            as: .carrier,
            keeps ? ["keepKeys": "yes"] : [:]
        )
        #expect(reply.status == 303)
        #expect((try? keys.authenticate(web.core.verizonToken)) == nil)
        #expect(((try? keys.authenticate(token)) != nil) == keeps)
    }

    @Test("The last holder of an available number gets to its history")
    func lastHolder() async throws {
        let web = try await WebFixture()
        let numbers = web.core.registry.numbers
        let path = "/numbers/\(WebFixture.number)"
        #expect(try await web.post(path + "/release", as: .carrier).status == 303)
        web.core.clock.advance(days: 400)
        await numbers.expireDue()
        let name = LogInName.account(try #require(MailAddress("carrier@test.example")))
        let login = try await web.core.registry.sessions.logIn(
            name,
            password: WebFixture.password,
            from: RequestOrigin()
        )
        let cookie = "e164_session=" + login.token.text
        #expect(try await web.ask(.get, path, headers: [.cookie: cookie]).text.contains("History of this number"))
        #expect(try await web.ask(.get, path + "/history", headers: [.cookie: cookie]).status == 200)
        #expect(try await !web.ask(.get, path).text.contains("History of this number"))
    }
}
