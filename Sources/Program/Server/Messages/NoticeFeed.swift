import Notification
import Numbering
import Registry

/// Finds changes that require a notice, builds the messages and queues them. This node sends those that `NoticeSenders`
/// gives it, and takes over another node's if that node stays down. Also sends notices about expiring certificates.
struct NoticeFeed: Sendable {
    let registry: Registry
    let sender: MessageSender
    let writer: MessageWriter

    /// How often to look for new versions.
    private static let interval: Duration = .milliseconds(250)
    /// How late a version can arrive without waiting for the next full pass, in milliseconds.
    private static let recent: Int64 = 60_000

    /// Runs until the task is canceled.
    func run() async {
        var seen = SeenNotices()
        var held = HeldNotices()
        var pace = NoticePace()
        var senders = NoticeSenders(registry.records)
        while !registry.messages.hasCaughtUp {
            guard (try? await Task.sleep(for: Self.interval)) != nil else { return }
        }
        while !Task.isCancelled {
            // Otherwise, two nodes could each leave a notice to the other.
            if case let present = NoticeSenders(registry.records), present != senders {
                (senders, seen, held, pace) = (present, SeenNotices(), HeldNotices(), NoticePace())
                await sender.forgetWaiting()
            }
            let round = pace.next(at: registry.messages.position, remembered: seen.rows.count)
            let now = registry.records.now
            let start = now.adding(milliseconds: -NumberRecord.noticePeriod)
            if round.isFull { seen.forget(through: start) }
            await held.release(at: now, to: queue)
            if round.isFull || round.hasNews {
                let since = round.isFull ? start : now.adding(milliseconds: -Self.recent)
                for batch in await registry.messages.notices(since: since, seen: seen.rows, isPatient: round.isFull) {
                    let (origin, time) = (batch.provenance.node, batch.provenance.time)
                    // A later pass finds the cause again.
                    guard await take(batch.notices, from: origin, at: time, senders, &held) else { continue }
                    seen.add(batch.row, at: time)
                }
            }
            for node in registry.messages.workingNodes { await sender.heard(node) }
            if round.hasChores {
                for ending in registry.certificates.endings(since: start, until: now)
                where seen.add(Array(ending.cause.utf8), at: ending.since) {
                    let event = NotificationEvent.certificateEnding(ocn: ending.ocn, ends: ending.end)
                    let notices = registry.messages.notices(of: event, cause: ending.cause, to: ending.ocn)
                    _ = await take(notices, from: ending.node, at: ending.since, senders, &held)
                }
                await sender.takeMarks(registry)
            }
            // Allow a day for clock skew. A message that is forgotten too early would never be sent.
            if round.isFull { await registry.messages.forgetNotices(before: start.adding(days: -1)) }
            guard (try? await Task.sleep(for: Self.interval)) != nil else { return }
        }
    }

    /// Returns whether there was room for all.
    private func take(
        _ notices: [AddressedNotice],
        from origin: UInt16,
        at time: Timestamp,
        _ senders: NoticeSenders,
        _ held: inout HeldNotices
    ) async -> Bool {
        for notice in notices {
            let order: [UInt16] = senders.order(for: notice, causedBy: origin)
            guard order.contains(registry.records.node) else { continue }
            var entry = QueuedMessage(
                message: message(for: notice),
                owner: order[0],
                queuedAt: notice.notBefore ?? time
            )
            entry.message.senders = order
            if notice.notBefore != nil, held.addCall(entry) { continue }
            // Past the limit, a call rings at once.
            entry.queuedAt = time
            guard await queue(entry) || held.addOverflow(entry) else { return false }
        }
        return true
    }

    private func queue(_ entry: QueuedMessage) async -> Bool {
        await sender.take(entry.message, owner: entry.owner, queuedAt: entry.queuedAt, registry)
    }

    private func message(for notice: AddressedNotice) -> Message {
        var message = writer.message(
            notice.event,
            advice: notice.advice,
            cause: notice.cause,
            to: Recipient(notice.address)
        )
        guard notice.senders != nil else { return message }
        guard let id = MessageID(registry.messages.privateID(for: message.id.description)) else {
            preconditionFailure("a private ID has the form of any other")
        }
        (message.id, message.isPrivate) = (id, true)
        return message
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
