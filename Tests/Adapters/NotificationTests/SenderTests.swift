import Notification
import Numbering
import Synchronization
import Testing

@Suite("Sending queued messages")
struct SenderTests {
    let clock = TestClock()
    let store = TestStore()
    let provider = TestProvider()

    private func sender(stored: [QueuedMessage] = []) -> MessageSender {
        MessageSender(
            queue: MessageQueue(node: 1, stored: stored),
            members: [1, 2, 3],
            provider: provider,
            store: store,
            clock: clock
        )
    }

    @Test("P12: after a provider outage, each message is delivered exactly once")
    func outage() async throws {
        let sender = sender()
        provider.setAnswer(.failed("down"))
        for cause in 0..<20 { _ = try await sender.enqueue(Sample.message("\(cause)")) }
        for _ in 0..<10 {
            await sender.sendDue()
            clock.advance(seconds: 1000)
        }
        #expect(store.entries.count == 20)
        #expect(store.entries.allSatisfy { !$0.isDone && $0.problem == "down" })
        let before = provider.sent.count
        provider.setAnswer(.accepted(reference: nil))
        await sender.sendDue()
        #expect(provider.sent.count == before + 20)
        #expect(Set(provider.sent[before...].map(\.id)).count == 20)
        clock.advance(seconds: 10_000)
        await sender.sendDue()
        #expect(provider.sent.count == before + 20)
        #expect(store.entries.allSatisfy { $0.isDone })
    }

    @Test("A backoff that a provider requests also delays the other messages in its lane")
    func retryAfter() async throws {
        let sender = sender()
        provider.setAnswer(.failed("too many", wait: 600))
        _ = try await sender.enqueue(Sample.message("a"))
        _ = try await sender.enqueue(Sample.message("b"))
        await sender.sendDue()
        #expect(provider.sent.count == 1)
        provider.setAnswer(.accepted(reference: nil))
        clock.advance(seconds: 599)
        await sender.sendDue()
        #expect(provider.sent.count == 1)
        clock.advance(seconds: 1)
        await sender.sendDue()
        #expect(provider.sent.count == 3)
    }

    @Test("Administrators can see a provider's health and are notified when it changes")
    func services() async throws {
        let heard = Mutex<[String?]>([])
        let sender = MessageSender(
            queue: MessageQueue(node: 1),
            members: [1],
            provider: provider,
            services: [.mail: "SMTP"],
            store: store,
            clock: clock,
            onTrouble: { service in heard.withLock { $0.append(service.trouble?.reason) } }
        )
        provider.setAnswer(.failed("down"))
        _ = try await sender.enqueue(Sample.message("a"))
        await sender.sendDue()
        clock.advance(seconds: 60)
        await sender.sendDue()
        let failing = try #require(await sender.serviceStates.first)
        #expect(failing.trouble?.reason == "down" && failing.trouble?.since == Sample.noon)
        // A rejected recipient does not count as a provider failure.
        provider.setAnswer(.refused("no such mailbox"))
        clock.advance(seconds: 60)
        await sender.sendDue()
        let working = try #require(await sender.serviceStates.first)
        #expect((working.acceptedCount, working.refusedCount, working.failedCount) == (0, 1, 2))
        #expect(heard.withLock { $0 } == ["down", nil])
    }

    @Test("A slow provider does not delay other channels", .timeLimit(.minutes(1)))
    func slowProvider() async throws {
        let slow = SlowProvider()
        let sender = MessageSender(
            queue: MessageQueue(node: 1),
            members: [1],
            provider: ChannelProviders([.mail: slow, .sms: provider]),
            store: store,
            clock: clock
        )
        let task = Task { await sender.run() }
        for cause in 0..<2 * QueuePolicy.concurrency { _ = try await sender.enqueue(Sample.message("\(cause)")) }
        let event = NotificationEvent.pinChanged(number: Sample.number("12125550123"), isSet: true)
        let sms = MessageWriter().message(event, cause: "x", to: .sms(Sample.number("12125550123")))
        _ = try await sender.enqueue(sms)
        while provider.sent.isEmpty || slow.count < QueuePolicy.concurrency { await Task.yield() }
        #expect(slow.count == QueuePolicy.concurrency)
        task.cancel()
        await task.value
    }

    @Test("Deliveries in progress are limited over all lanes", .timeLimit(.minutes(1)))
    func totalConcurrency() async throws {
        let slow = SlowProvider()
        var policy = QueuePolicy()
        policy.totalConcurrency = 2
        let queue = MessageQueue(node: 1, policy: policy)
        let sender = MessageSender(queue: queue, members: [1], provider: slow, store: store, clock: clock)
        for cause in 0..<QueuePolicy.concurrency { _ = try await sender.enqueue(Sample.message("\(cause)")) }
        let task = Task { await sender.run() }
        while slow.count < 2 { await Task.yield() }
        for _ in 0..<1_000 { await Task.yield() }
        #expect(slow.count == 2)
        task.cancel()
        await task.value
    }

    @Test("Messages that are due together are claimed together", .timeLimit(.minutes(1)))
    func claims() async throws {
        let store = GatheringStore()
        let sender = MessageSender(
            queue: MessageQueue(node: 1),
            members: [1],
            provider: provider,
            store: store,
            clock: clock
        )
        for cause in 0..<QueuePolicy.concurrency { _ = try await sender.enqueue(Sample.message("\(cause)")) }
        let task = Task { await sender.run() }
        while provider.sent.count < QueuePolicy.concurrency, !Task.isCancelled { await Task.yield() }
        task.cancel()
        await task.value
    }

    /// Stores no claim until a lane's worth of them is waiting.
    private final class GatheringStore: MessageStore {
        private let claims = Mutex(0)

        func keep(_ writes: [MessageQueue.Write]) async throws {
            guard case .put(let entry)? = writes.first, case .sending = entry.state else { return }
            claims.withLock { $0 += 1 }
            while claims.withLock({ $0 }) < QueuePolicy.concurrency { try await Task.sleep(for: .milliseconds(1)) }
        }
    }

    /// Responds only after its task is canceled.
    private final class SlowProvider: MessageProvider {
        private let sent = Mutex(0)

        var count: Int { sent.withLock { $0 } }

        func send(_ message: Message) async -> Delivery {
            sent.withLock { $0 += 1 }
            try? await Task.sleep(for: .seconds(3_600))
            return .failed("stopped")
        }
    }

    @Test("A message is not sent unless its state was persisted first, and is tried again soon")
    func brokenStore() async throws {
        let sender = sender()
        _ = try await sender.enqueue(Sample.message("a"))
        store.setBroken(true)
        await sender.sendDue()
        #expect(provider.sent.isEmpty)
        await #expect(throws: TestStore.Broken.self) { try await sender.enqueue(Sample.message("b")) }
        store.setBroken(false)
        clock.advance(seconds: 5)
        await sender.sendDue()
        #expect(provider.sent.contains { $0.id == Sample.message("a").id })
    }

    @Test("A restarted node resumes its persisted messages")
    func restart() async throws {
        provider.setAnswer(.failed("down"))
        let first = sender()
        _ = try await first.enqueue(Sample.message("a"))
        await first.sendDue()
        provider.setAnswer(.accepted(reference: nil))
        let second = sender(stored: store.entries)
        clock.advance(seconds: 60)
        await second.sendDue()
        #expect(provider.sent.count == 2)
        #expect(store.entries.allSatisfy { $0.isDone })
    }

    @Test("The administrators' listing never shows codes, before or after sending")
    func list() async throws {
        let sender = sender()
        _ = try await sender.enqueue(Sample.message("a", isSecret: true), expires: Sample.seconds(600))
        #expect(await sender.messages.map(\.message.content) == [.removed])
        await sender.sendDue()
        guard case .mail(_, let text, _)? = provider.sent.first?.content else {
            Issue.record("nothing was sent")
            return
        }
        #expect(text.contains("7Q4M-K2XD"))
        #expect(!String(describing: store.entries).contains("7Q4M"))
    }

    @Test("The sender delivers new messages until it is canceled", .timeLimit(.minutes(1)))
    func running() async throws {
        let sender = sender()
        let task = Task { await sender.run() }
        for cause in 0..<3 {
            _ = try await sender.enqueue(Sample.message("\(cause)"))
            while provider.sent.count <= cause { await Task.yield() }
        }
        task.cancel()
        await task.value
        #expect(provider.sent.count == 3)
    }

    @Test("The sender goes back to sleep whenever it is idle", .timeLimit(.minutes(1)))
    func resting() async throws {
        let sender = sender()
        let task = Task { await sender.run() }
        for count in 1...3 {
            while clock.waits < count { await Task.yield() }
            for _ in 0..<1000 { await Task.yield() }
            #expect(clock.waits == count)
            clock.advance(seconds: 61)
        }
        task.cancel()
        await task.value
    }

    @Test("A channel with no provider rejects messages")
    func noProvider() async {
        let providers = ChannelProviders([.mail: provider])
        #expect(await providers.send(Sample.message("a")) == .accepted(reference: "r"))
        let sms = MessageWriter().message(
            .accessCode(code: "1", expires: Sample.noon),
            cause: "x",
            to: .sms(Sample.number("12125550123"))
        )
        #expect(await providers.send(sms) == .refused("no provider is configured for sms"))
    }
}
