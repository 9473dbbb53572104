import Notification
import Numbering
import Registry
import Server
import Testing

struct OutboxProviderTests {
    @Test("The outbox keeps codes and notices in the words that a provider would get")
    func renderings() async throws {
        let writer = MessageWriter(service: "Example")
        let provider = OutboxProvider(writer: writer, clock: { .epoch }, isLandline: { _ in true })
        let number = try #require(TelephoneNumber(e164: "+12125550123"))
        provider.outbox.send(.accessCode(code: "7Q4M", expires: .epoch), to: .telephone(number))
        let stopped = NotificationEvent.mergerStopped(source: "Acme", target: "Bolt")
        _ = await provider.send(writer.message(stopped, cause: "1", to: .mail("desk@test.example")))
        let entries = provider.outbox.entries
        #expect(entries.last?.rendering == .voice("This is Example. Your access code is 7. Q. 4. M."))
        guard case .mail(let subject, let text, _) = writer.content(stopped, channel: .mail) else {
            Issue.record("the notice has no email")
            return
        }
        #expect(entries.first?.rendering == .mail(subject: subject, text: text))
    }
}
