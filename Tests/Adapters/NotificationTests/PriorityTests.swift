import Notification
import Numbering
import Testing

@Suite("Message priorities")
struct PriorityTests {
    @Test("Codes and notices about ports pass a queue that is full of bulk notices", arguments: [true, false])
    func urgent(isLock: Bool) {
        var policy = QueuePolicy()
        policy.waitingLimit = 3
        var queue = MessageQueue(node: 1, policy: policy)
        let (writer, number) = (MessageWriter(service: "e164.space"), Sample.number("12125550123"))
        let bulk: NotificationEvent =
            isLock ? .portLockChanged(number: number, isLocked: true) : .released(number: number, until: Sample.noon)
        let events: [NotificationEvent] =
            Array(repeating: bulk, count: 4) + [
                Sample.port(.completed, to: "Telnyx"),
                .accessCode(code: "7Q4M-K2XD", expires: Sample.seconds(600)),
            ]
        for (index, event) in events.enumerated() {
            let message = writer.message(event, cause: "\(index)", to: .sms(number))
            _ = queue.enqueue(message, now: Sample.seconds(Int64(index)))
        }
        let sent = events.compactMap { _ in queue.next(now: Sample.seconds(10))?.message.event }
        #expect(sent == ["access-code", "port-completed", bulk.name, bulk.name, bulk.name])
    }

    @Test("An order's texts take no room from a code or an email, and a peer's take none at all")
    func room() {
        var policy = QueuePolicy()
        policy.waitingLimit = 1
        var queue = MessageQueue(node: 1, policy: policy)
        let (writer, number) = (MessageWriter(), Sample.number("12125550123"))
        let warning = Sample.port(.completed, to: "Telnyx")
        queue.merge(
            QueuedMessage(
                message: writer.message(warning, cause: "peer", to: .sms(number)),
                owner: 2,
                queuedAt: Sample.noon
            ),
            now: Sample.noon
        )
        let messages = [
            writer.message(warning, cause: "a", to: .sms(number)),
            writer.message(warning, cause: "b", to: .sms(number)),
            writer.message(warning, cause: "c", to: .mail("ports@example.net")),
            writer.message(.accessCode(code: "1", expires: .latest), cause: "d", to: .sms(number)),
        ]
        #expect(messages.map { queue.enqueue($0, now: Sample.noon) == .full } == [false, true, false, false])
    }

    @Test("Texts are paced to the sender's rate, so that a code doesn't wait at the provider")
    func pace() async throws {
        var policy = QueuePolicy()
        policy.rates[.sms] = 1
        let (clock, provider, writer) = (TestClock(), TestProvider(), MessageWriter())
        let sender = MessageSender(
            queue: MessageQueue(node: 1, policy: policy),
            members: [1],
            provider: provider,
            store: TestStore(),
            clock: clock
        )
        let number = Sample.number("12125550123")
        for cause in 0..<100 {
            _ = try await sender.enqueue(
                writer.message(.portLockChanged(number: number, isLocked: true), cause: "\(cause)", to: .sms(number))
            )
        }
        await sender.sendDue()
        #expect(provider.sent.count == 11)
        _ = try await sender.enqueue(
            writer.message(.accessCode(code: "1", expires: .latest), cause: "code", to: .sms(number))
        )
        for _ in 0..<5 {
            clock.advance(seconds: 1)
            await sender.sendDue()
        }
        #expect(provider.sent.count == 16 && provider.sent[11].event == "access-code")
    }
}
