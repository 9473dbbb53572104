import Logging
import Node
import Notification
import Numbering
import Registry
import ServiceLifecycle

/// Sends a node's email, SMS and voice messages: owns the queue, its providers and the feed that fills it.
struct MessageDispatcher: Service, MessageDeliveries {
    private let sender: MessageSender
    private let writer: MessageWriter
    private let store: MarkStore
    /// The messenger that the registry uses to send codes.
    let messenger: any Messenger
    private let registry: Registry?

    /// How long to wait for the outcome of a test message. This must be less than the clients' timeout of 6 seconds.
    static let testTimeout: Duration = .seconds(4)

    /// Returns `nil` if there is no way to send messages.
    init?(
        _ configuration: NodeConfiguration,
        logger: Logger,
        isLandline: @escaping @Sendable (TelephoneNumber) -> Bool
    ) throws {
        let providers = try MessageProviders(configuration)
        guard providers.isAny || configuration.development?.outbox == true else { return nil }
        store = MarkStore()
        var writer = MessageWriter(
            service: configuration.messages?.service ?? "e164.space",
            origin: configuration.api.publicURL ?? configuration.members.first { $0.node == configuration.node }?.api,
            zone: store.zone,
            pinWord: store.pinWord
        )
        writer.homeZone = store.homeZone
        writer.national = store.national
        writer.company = store.company
        self.writer = writer
        let kept =
            providers.isAny ? nil : OutboxProvider(writer: writer, clock: { WallClock.now }, isLandline: isLandline)
        sender = MessageSender(
            queue: MessageQueue(node: UInt16(configuration.node), policy: providers.policy),
            members: configuration.members.map { UInt16($0.node) }.sorted(),
            provider: kept ?? providers.all,
            services: providers.isAny ? providers.names : OutboxProvider.names,
            store: store,
            clock: WallMessageClock(),
            onTrouble: { Self.log($0, logger) },
            onRefusal: { Self.log(refused: $0, reason: $1, logger) }
        )
        if let kept {
            messenger = kept.outbox
        } else {
            messenger = NodeMessenger(
                sender: sender,
                writer: writer,
                deliversCodes: providers.reachesEverybody,
                channels: providers.channels,
                clock: { WallClock.now },
                isLandline: isLandline
            )
        }
        registry = nil
    }

    private init(_ post: MessageDispatcher, _ registry: Registry) {
        sender = post.sender
        writer = post.writer
        store = post.store
        messenger = post.messenger
        self.registry = registry
    }

    /// Connects the dispatcher to the registry that uses its messenger.
    func opened(_ registry: Registry) -> MessageDispatcher {
        store.open(registry)
        let post = MessageDispatcher(self, registry)
        registry.messages.show(post)
        return post
    }

    func run() async throws {
        guard let registry else { return }
        await runUntilShutdown {
            await withTaskGroup { group in
                group.addTask { await sender.run() }
                group.addTask { await NoticeFeed(registry: registry, sender: sender, writer: writer).run() }
            }
        }
    }

    private static func log(_ service: ServiceState, _ logger: Logger) {
        var metadata: Logger.Metadata = ["service": "\(service.name)", "channel": "\(service.channel.rawValue)"]
        guard let trouble = service.trouble else {
            logger.notice("message delivery has recovered", metadata: metadata)
            return
        }
        metadata["reason"] = "\(trouble.reason)"
        logger.error("message delivery is failing", metadata: metadata)
    }

    private static func log(refused message: Message, reason: String, _ logger: Logger) {
        let metadata: Logger.Metadata = [
            "id": "\(message.id.description)", "channel": "\(message.recipient.channel.rawValue)",
            "reason": "\(reason)",
        ]
        logger.warning("a message was rejected and won't be retried", metadata: metadata)
    }

    // MARK: - For administrators

    var messages: [MessageState] {
        get async { await sender.messages.map { MessageState($0) } }
    }

    var services: [MessageServiceState] {
        get async { await sender.serviceStates.map { MessageServiceState($0) } }
    }

    func test(_ address: ContactAddress) async -> MessageState? {
        var message = writer.message(.test, cause: IdentifierSource.system.gusi().base32, to: Recipient(address))
        // A test message is not secret, but marking it as secret sends it like a verification code: from this node,
        // with no replicated delivery status.
        message.isSecret = true
        let expires = WallClock.now.adding(milliseconds: 600_000)
        guard (try? await sender.enqueue(message, expires: expires)) != nil else { return nil }
        return await sender.outcome(of: message.id, within: Self.testTimeout).map { MessageState($0) }
    }
}

extension MessageServiceState {
    fileprivate init(_ service: ServiceState) {
        self.init(
            name: service.name,
            channel: service.channel.rawValue,
            sentCount: service.acceptedCount,
            refusedCount: service.refusedCount,
            failedCount: service.failedCount,
            lastSentAt: service.lastAccepted,
            problem: service.trouble?.reason,
            problemSince: service.trouble?.since
        )
    }
}

extension MessageState {
    fileprivate init(_ entry: QueuedMessage) {
        let (state, time) = entry.state.shown
        self.init(
            id: entry.message.id.description,
            event: entry.message.event,
            channel: entry.message.recipient.channel.rawValue,
            owner: entry.owner,
            state: state,
            attempts: entry.attempts,
            queuedAt: entry.queuedAt,
            time: time,
            problem: entry.problem
        )
    }
}

extension QueuedMessage.State {
    /// The state's name and time, as lists of messages and deliveries show them.
    var shown: (name: String, time: Timestamp) {
        switch self {
        case .waiting(let until): ("waiting", until)
        case .sending(let until): ("sending", until)
        case .sent(let time, _): ("sent", time)
        case .failed(let time): ("failed", time)
        }
    }
}
