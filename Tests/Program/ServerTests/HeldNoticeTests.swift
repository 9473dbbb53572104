import Notification
import Numbering
import Server
import Testing

@Suite("Notices outside the queue")
struct HeldNoticeTests {
    @Test("A call waits for its morning, and nothing is dropped while the queue is full")
    func room() async {
        let morning = Timestamp.epoch.adding(days: 1)
        let entries = (0..<4).map {
            QueuedMessage(
                message: MessageWriter().message(.test, cause: "\($0)", to: .mail("a@example.net")),
                owner: 1,
                queuedAt: morning
            )
        }
        var (held, queued) = (HeldNotices(limit: 2), Set<MessageID>())
        #expect([held.addCall(entries[0])] + entries[1...].map { held.addOverflow($0) } == [true, true, true, false])
        for (time, room, expected) in [(Timestamp.epoch, 1, 1), (.epoch, 9, 2), (morning, 2, 2), (morning, 9, 3)] {
            await held.release(at: time) { queued.count < room && queued.insert($0.message.id).inserted }
            #expect(queued.count == expected)
        }
    }
}
