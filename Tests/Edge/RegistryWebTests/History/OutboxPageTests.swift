import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("The outbox in the console")
struct OutboxPageTests {
    @Test("Each message is shown with its channel, subject and text")
    func rendered() async throws {
        let web = try await WebFixture()
        let mail = try #require(MailAddress("desk@test.example"))
        let notice = DevelopmentOutbox.Rendering.mail(subject: "Port <done>", text: "First.\n\nSecond.\n")
        web.core.outbox.keep(.notice(name: "port-completed"), as: notice, for: .mail(mail, name: ""))
        let code = NotificationEvent.accessCode(code: "7Q4M-K2XD", expires: .latest)
        web.core.outbox.keep(.event(code), as: .voice("Your code is 7. Q."), for: .telephone(WebFixture.number))
        let text = try await web.ask(.get, "/outbox", as: .systemAdministrator).text
        for part in ["Email", "Port &lt;done&gt;", ">Second.</p>", "Phone call", "Your code is 7. Q.", "7Q4M-K2XD"] {
            #expect(text.contains(part), "\(part)")
        }
    }
}
