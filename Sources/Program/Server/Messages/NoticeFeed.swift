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

    /// How often to look for new versions.
    private static let interval: Duration = .milliseconds(250)
    /// How late a version can arrive without waiting for the next full pass, in milliseconds.
    private static let recent: Int64 = 60_000
    /// How many calls can wait for the morning. More than that ring at once, because none may be dropped.
    private static let heldLimit = 100_000

    /// Runs until the task is canceled.
    func run() async {
        var seen = SeenNotices()
        // Calls that wait for the morning. A restart finds their causes again.
        var held: [QueuedMessage] = []
        var pace = NoticePace()
        while !registry.messages.hasCaughtUp {
            guard (try? await Task.sleep(for: Self.interval)) != nil else { return }
        }
        while !Task.isCancelled {
            let round = pace.next(at: registry.messages.position, remembered: seen.rows.count)
            let now = registry.records.now
            let start = now.adding(milliseconds: -NumberRecord.noticePeriod)
            if round.isFull { seen.forget(through: start) }
            for call in held where call.queuedAt <= now {
                await sender.take(call.message, owner: call.owner, queuedAt: call.queuedAt, registry)
            }
            held.removeAll { $0.queuedAt <= now }
            if round.isFull || round.hasNews {
                let since = round.isFull ? start : now.adding(milliseconds: -Self.recent)
                for batch in await registry.messages.notices(since: since, seen: seen.rows, isPatient: round.isFull) {
                    await take(batch, holding: &held)
                    seen.add(batch.row, at: batch.provenance.time)
                }
            }
            for node in registry.messages.workingNodes { await sender.heard(node) }
            if round.hasChores {
                for ending in registry.certificates.endings(since: start, until: now)
                where seen.add(Array(ending.cause.utf8), at: ending.since) { await take(ending) }
                await sender.takeMarks(registry)
            }
            // Allow a day for clock skew. A message that is forgotten too early would never be sent.
            if round.isFull { await registry.messages.forgetNotices(before: start.adding(days: -1)) }
            guard (try? await Task.sleep(for: Self.interval)) != nil else { return }
        }
    }

    private func take(_ batch: NoticeBatch, holding held: inout [QueuedMessage]) async {
        for notice in batch.notices {
            let message = message(for: notice)
            if let time = notice.notBefore, held.count < Self.heldLimit {
                held.append(QueuedMessage(message: message, owner: batch.provenance.node, queuedAt: time))
            } else {
                await sender.take(message, causedBy: batch.provenance, registry)
            }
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

/// The causes whose notices have been queued.
private struct SeenNotices {
    private(set) var rows: Set<[UInt8]> = []
    private var times: [(row: [UInt8], time: Timestamp)] = []

    /// Returns whether the row is new.
    @discardableResult
    mutating func add(_ row: [UInt8], at time: Timestamp) -> Bool {
        guard rows.insert(row).inserted else { return false }
        times.append((row, time))
        return true
    }

    mutating func forget(through end: Timestamp) {
        for (row, time) in times where time <= end { rows.remove(row) }
        times.removeAll { $0.time <= end }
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
