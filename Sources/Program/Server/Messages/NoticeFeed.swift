import Notification
import Numbering
import Registry

/// Finds changes that require a notice, builds the messages and queues them. This node sends the notices for its own
/// changes, and takes over another node's notices if that node stays down. Also sends notices about expiring
/// certificates.
struct NoticeFeed: Sendable {
    let registry: Registry
    let sender: MessageSender
    let writer: MessageWriter

    /// How often to poll for new versions, and how often to recheck the changes of the last few days and the notices
    /// that other nodes have sent.
    private static let interval: Duration = .milliseconds(250)
    private static let rounds = 40
    /// How late a version can arrive because of clock skew or outages, in milliseconds.
    private static let recent: Int64 = 600_000
    /// How many calls can wait for the morning. More than that ring at once, because none may be dropped.
    private static let heldLimit = 100_000

    /// Runs until the task is canceled.
    func run() async {
        var seen: [[UInt8]: Timestamp] = [:]
        // Calls that wait for the morning. A restart finds their causes again.
        var held: [QueuedMessage] = []
        var round = 0
        while !registry.messages.hasCaughtUp {
            guard (try? await Task.sleep(for: Self.interval)) != nil else { return }
        }
        while !Task.isCancelled {
            let isFull = round % Self.rounds == 0
            round += 1
            let now = registry.records.now
            let start = now.adding(milliseconds: -NumberRecord.noticePeriod)
            if isFull { seen = seen.filter { $0.value > start } }
            for call in held where call.queuedAt <= now {
                await sender.take(call.message, owner: call.owner, queuedAt: call.queuedAt, registry)
            }
            held.removeAll { $0.queuedAt <= now }
            let since = isFull ? start : now.adding(milliseconds: -Self.recent)
            for batch in await registry.messages.notices(since: since, seen: Set(seen.keys), isPatient: isFull) {
                for notice in batch.notices {
                    let message = message(for: notice)
                    if let time = notice.notBefore, held.count < Self.heldLimit {
                        held.append(QueuedMessage(message: message, owner: batch.provenance.node, queuedAt: time))
                    } else {
                        await sender.take(message, causedBy: batch.provenance, registry)
                    }
                }
                seen[batch.row] = batch.provenance.time
            }
            if isFull {
                for ending in registry.certificates.endings(since: start, until: now) {
                    guard seen.updateValue(ending.since, forKey: Array(ending.cause.utf8)) == nil else { continue }
                    await take(ending)
                }
            }
            for node in registry.messages.workingNodes { await sender.heard(node) }
            if isFull {
                await sender.takeMarks(registry)
                // Allow a day for clock skew. A message that is forgotten too early would never be sent.
                await registry.messages.forgetNotices(before: start.adding(days: -1))
            }
            guard (try? await Task.sleep(for: Self.interval)) != nil else { return }
        }
    }

    private func message(for notice: AddressedNotice) -> Message {
        var message = writer.message(
            notice.event,
            advice: notice.advice,
            cause: notice.cause,
            to: Recipient(notice.address)
        )
        guard let senders = notice.senders else { return message }
        guard let id = MessageID(registry.messages.privateID(for: message.id.description)) else {
            preconditionFailure("a private ID has the form of any other")
        }
        (message.id, message.senders) = (id, senders)
        return message
    }

    private func take(_ ending: CertificateEnding) async {
        for address in registry.messages.addresses(of: ending.ocn) {
            let event = NotificationEvent.certificateEnding(ocn: ending.ocn, ends: ending.end)
            let message = writer.message(event, cause: ending.cause, to: Recipient(address))
            await sender.take(message, owner: ending.node, queuedAt: ending.since, registry)
        }
    }
}

extension Recipient {
    init(_ address: ContactAddress) {
        switch address {
        case .mail(let mail): self = .mail(mail.text)
        case .sms(let number): self = .sms(number)
        case .voice(let number): self = .voice(number)
        }
    }
}
