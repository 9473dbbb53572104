import GuardedHTTP
import Node
import Notification
import Numbering
import Registry
import RegistryAPI
import ServiceLifecycle

/// A node's webhooks: the queue of their events, what fills it, and the way out.
package struct WebhookDispatcher: Service, HookDeliveries {
    package let sender: MessageSender
    package let feed: HookFeed
    private let clock: any MessageClock
    private let client: GuardedClient

    /// The most deliveries that are shown.
    private static let shownCount = 100
    /// How long a test is tried, in milliseconds.
    private static let testPeriod: Int64 = 60_000

    /// `members`: All nodes, ascending.
    /// `networks`: What events may be sent to beside the public internet.
    /// `room`: The most events that wait for one webhook before it stops reading.
    /// `concurrency`: The most deliveries in progress, over all webhooks.
    package init(
        registry: Registry,
        members: [UInt16],
        networks: AddressNetworks,
        lookUp: HostLookUp = .system,
        clock: any MessageClock,
        room: Int = 400,
        concurrency: Int = .max
    ) {
        var policy = QueuePolicy()
        // Each webhook has a bound of its own (`HookFeed`); this one is for the memory.
        policy.waitingLimit = 100_000
        policy.totalConcurrency = concurrency
        let store = MarkStore()
        store.open(registry)
        let addresses = AddressGuard(allowing: networks)
        client = GuardedClient(addresses: addresses, setting: WebhookProvider.setting, lookUp: lookUp)
        self.clock = clock
        sender = MessageSender(
            queue: MessageQueue(node: registry.records.node, policy: policy),
            members: members,
            provider: WebhookProvider(
                directory: HookDirectory(hooks: registry.hooks),
                addresses: addresses,
                lookUp: lookUp,
                clock: { clock.now }
            ),
            store: store,
            clock: clock
        )
        feed = HookFeed(registry: registry, sender: sender, room: room)
        registry.hooks.show(self)
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            await withTaskGroup { group in
                group.addTask { await sender.run() }
                group.addTask { await feed.run() }
            }
        }
        // A service that returns would end the node.
        try? await gracefulShutdown()
    }

    // MARK: - For carriers

    package func problem(of address: WebAddress) -> String? { client.problem(of: address) }

    package func deliveries(of hook: String) async -> [HookDelivery] {
        let entries = await sender.messages.filter { $0.message.recipient == .webhook(hook) }
        return entries.prefix(Self.shownCount).compactMap { HookDelivery($0) }
    }

    package func test(_ hook: HookRecord, request: RequestID) async -> HookDelivery? {
        let recipient = Recipient.webhook(hook.id)
        let id = MessageID(cause: "test \(request)", recipient: recipient)
        return await send(
            id,
            "test",
            .event(id: id.description, body: HookEventBody.test(at: clock.now)),
            to: recipient
        )
    }

    package func resend(_ delivery: String, of hook: HookRecord, request: RequestID) async -> HookDelivery? {
        let recipient = Recipient.webhook(hook.id)
        guard let id = MessageID(delivery), let entry = await sender.message(id), entry.message.recipient == recipient
        else {
            return nil
        }
        let again = MessageID(cause: "again \(delivery) \(request)", recipient: recipient)
        return await send(again, entry.message.event, entry.message.content, to: recipient)
    }

    /// At once, whatever waits. A request that is repeated sends nothing more.
    private func send(
        _ id: MessageID,
        _ event: String,
        _ content: MessageContent,
        to recipient: Recipient
    ) async -> HookDelivery? {
        let message = Message(id: id, recipient: recipient, event: event, content: content, isSecret: false)
        let expires = clock.now.adding(milliseconds: Self.testPeriod)
        // Ends with the provider's patience: a client that goes away ends no delivery.
        Task { [sender] in await sender.sendNow(message, expires: expires) }
        return await sender.outcome(of: id, within: MessageDispatcher.testPatience).flatMap { HookDelivery($0) }
    }
}

/// What the registry knows of where events go.
private struct HookDirectory: WebhookDirectory {
    let hooks: Hooks

    func receiver(of hook: String) async -> WebhookReceiver? {
        guard let record = hooks.active(hook), let address = WebAddress(record.url) else { return nil }
        return WebhookReceiver(address: address, secrets: await hooks.secrets(of: record).map(\.bytes))
    }

    func receiverIsGone(_ hook: String) async { await hooks.markGone(hook) }
}

extension HookDelivery {
    fileprivate init?(_ entry: QueuedMessage) {
        guard case .event(let event, _) = entry.message.content else { return nil }
        let (state, time, answer): (String, Timestamp, String?) =
            switch entry.state {
            case .waiting(let until): ("waiting", until, entry.problem)
            case .sending(let until): ("sending", until, entry.problem)
            case .sent(let time, let answer): ("sent", time, answer)
            case .failed(let time): ("failed", time, entry.problem)
            }
        self.init(
            id: entry.message.id.description,
            event: event,
            type: entry.message.event,
            node: entry.owner,
            state: state,
            attempts: entry.attempts,
            queuedAt: entry.queuedAt,
            time: time,
            answer: answer
        )
    }
}
