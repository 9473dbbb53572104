import Notification
import Numbering
import PhoneNumbers
import Registry
import Synchronization

/// Replicates the delivery status of messages. A node that takes over delivery then knows which messages were sent.
///
/// The index already records that a message is due, as part of the change that causes it. This store keeps only the
/// outcome. Messages that contain verification codes stay in memory, because no other node may see them.
final class MarkStore: MessageStore {
    struct NotKept: Error {}

    private let registry = Mutex<Registry?>(nil)

    /// Connects this store to the registry. Until then, no delivery status can be stored, so no messages are sent.
    func open(_ registry: Registry) {
        self.registry.withLock { $0 = registry }
    }

    /// Returns a number's time zone, which is known once the store is connected to the registry.
    func zone(of number: TelephoneNumber) -> CivilZone {
        registry.withLock { $0 }?.ports.calendar(of: number).zone ?? .utc
    }

    func homeZone() -> CivilZone { registry.withLock { $0 }?.records.localZone(of: nil) ?? .utc }

    /// Writes a number as the console does. The system's libphonenumber can be older than a plan, so its text is checked.
    func national(_ number: TelephoneNumber) -> String {
        guard let policy = registry.withLock({ $0 })?.countries.policy else { return number.description }
        let text = PhoneNumberFormatter.national(number, home: policy.homePlan?.code)
        let reader = NumberReader(plans: policy.plans, home: policy.homePlan)
        return (try? reader.number(text)) == number ? text : number.description
    }

    func company(of ocn: OCN) -> String? { registry.withLock { $0 }?.records.tables.company(of: ocn) }

    func pinWord(of number: TelephoneNumber?) -> String? {
        guard let policy = registry.withLock({ $0 })?.countries.policy else { return nil }
        return (number.map(policy.plan) ?? policy.homePlan)?.pinWord(of: number)
    }

    func keep(_ writes: [MessageQueue.Write]) async throws {
        let entries = writes.compactMap { write -> QueuedMessage? in
            guard case .put(let entry) = write, !entry.message.isSecret, !entry.isUntouched else { return nil }
            return entry
        }
        guard !entries.isEmpty else { return }
        guard let registry = registry.withLock({ $0 }) else { throw NotKept() }
        let marks = entries.compactMap { MessageMark($0, in: registry) }
        guard await registry.messages.keep(marks), marks.count == entries.count else { throw NotKept() }
    }
}

extension QueuedMessage {
    /// Whether no delivery has been attempted, so there is no status to store.
    fileprivate var isUntouched: Bool {
        if case .waiting = state { attempts == 0 } else { false }
    }

    /// This message with the delivery status from `mark`.
    func marked(_ mark: MessageMark) -> QueuedMessage {
        var entry = self
        entry.owner = mark.owner
        entry.attempts = mark.attempts
        entry.problem = mark.problem
        entry.state =
            switch mark.state {
            case .waiting(let until): .waiting(until: until)
            case .sending(let until): .sending(until: until)
            case .sent(let time): .sent(at: time, reference: mark.problem)
            case .failed(let time): .failed(at: time)
            }
        if case .sent = entry.state { entry.problem = nil }
        return entry
    }
}

extension MessageMark {
    /// Returns `nil` if the message is no longer this node's to send, because the mark would hold up the node that must.
    fileprivate init?(_ entry: QueuedMessage, in registry: Registry) {
        let senders =
            if case .webhook(let id) = entry.message.recipient { registry.hooks.senders(of: id) } else {
                entry.message.senders
            }
        let isSent = if case .sent = entry.state { true } else { false }
        guard isSent || senders?.contains(registry.records.node) != false else { return nil }
        // Store the response only for a webhook, whose carrier is allowed to see it. Other providers respond with
        // message IDs, which are private.
        var said = entry.problem
        if case .sent(_, let answer) = entry.state, case .webhook = entry.message.recipient { said = answer }
        // Every company reads the mark, and a response can quote the URL or the event. Only its status is harmless.
        if entry.message.recipient.channel == .webhook ? senders != nil : entry.message.isPrivate {
            said = said.map { Int($0.prefix(3))?.description ?? "the delivery failed" }
        }
        let state: State =
            switch entry.state {
            case .waiting(let until): .waiting(until: until)
            case .sending(let until): .sending(until: until)
            case .sent(let time, _): .sent(at: time)
            case .failed(let time): .failed(at: time)
            }
        self.init(
            id: entry.message.id.description,
            owner: entry.owner,
            queuedAt: entry.queuedAt,
            state: state,
            attempts: entry.attempts,
            problem: said
        )
    }
}
