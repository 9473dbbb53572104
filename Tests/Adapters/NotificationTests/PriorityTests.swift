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
                .portCompleted(number: number, gaining: "Telnyx", losing: "Verizon"),
                .accessCode(code: "7Q4M-K2XD", expires: Sample.seconds(600)),
            ]
        for (index, event) in events.enumerated() {
            let message = writer.message(event, cause: "\(index)", to: .sms(number))
            _ = queue.enqueue(message, now: Sample.seconds(Int64(index)))
        }
        let sent = events.compactMap { _ in queue.next(now: Sample.seconds(10))?.message.event }
        #expect(sent == ["port-completed", "access-code", bulk.name, bulk.name, bulk.name])
    }
}
