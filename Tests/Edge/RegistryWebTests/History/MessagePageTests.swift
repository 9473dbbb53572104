import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The messages page")
struct MessagePageTests {
    @Test("Administrators see which provider is failing and why, and can send a test to an email address or a phone")
    func services() async throws {
        let web = try await WebFixture()
        let none = try await web.ask(.get, "/messages", as: .systemAdministrator)
        #expect(none.status == 200 && none.text.contains("This node sends no messages"))
        web.core.registry.messages.show(TestDeliveries())
        let page = try await web.ask(.get, "/messages", as: .systemAdministrator)
        #expect(page.text.contains("Twilio can&#39;t be reached") || page.text.contains("Twilio can't be reached"))
        let path = "/messages/test"
        let sent = try await web.post(path, as: .systemAdministrator, ["to": "+1 212 555 0188"], from: "/messages")
        #expect(sent.location == "/messages", "\(sent.text)")
        let wrong = try await web.post(path, as: .systemAdministrator, ["to": "ops@"], from: "/messages")
        #expect(wrong.status == 422 && wrong.text.contains("value=\"ops@\""))
        #expect(try await web.ask(.get, "/messages", as: .carrier).status == 403)
    }
}
