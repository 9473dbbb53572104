import Numbering
import Replication

/// Chooses what a notice about a port or an order advises each of its readers to do.
struct PortAdviser {
    /// Where the numbers that a notice is about stand.
    private enum Stage {
        case unanswered(until: Timestamp, PortSilence)
        case dateProposed(until: Timestamp, agreed: Timestamp)
        case scheduled
        case disputed(until: Timestamp)
        case failed
        case canceled
        case completed
        case remarked
    }

    private let messages: Messages
    private let stage: Stage
    private let losing: OCN?
    private let zone: CivilZone
    private let path: String
    private var mismatches: Int = 0
    /// Whether some numbers of an order still need an answer, without which *Port now* is refused.
    private var isUnfinished: Bool = false
    private var earlyStart: PortAdvice.EarlyStart?

    /// Returns `nil` unless the notice is about a port.
    init?(_ notice: NumberNotice, of record: NumberRecord, _ messages: Messages) {
        self.init(notice.event, of: record, losing: notice.losing, messages)
    }

    init?(_ event: NotificationEvent, of record: NumberRecord, losing: OCN?, _ messages: Messages) {
        let (calendar, port) = (messages.records.calendar(of: record.number), record.port)
        switch event {
        case .portRequested, .portCorrected,
            .portOrderMoved where port?.state == .requested:
            stage = .unanswered(until: port?.respondBy ?? .latest, port?.silence ?? .approves)
            if messages.mayQuoteVerdicts, messages.records.verdict(onPortOf: record)?.result.isMismatch == true {
                mismatches = 1
            }
        case .portPending, .portOrderMoved, .portOrderDateKept:
            stage = .scheduled
        case .portOrderDateProposed:
            stage = .dateProposed(until: port?.proposalLapsesAt ?? .latest, agreed: port?.dueAt ?? .latest)
        case .portRemark: stage = .remarked
        case .portRejected: stage = .failed
        case .portDisputed: stage = .disputed(until: port?.conflictUntil ?? .latest)
        case .portStopped: stage = .canceled
        case .portCompleted: stage = .completed
        default: return nil
        }
        (self.messages, self.losing, zone, path) = (messages, losing, calendar.zone, "/numbers/\(record.number)/port")
        announce(portNowFrom: port?.portNowFrom, at: record.updatedAt)
    }

    init(_ notice: PortOrderNotice, of order: PortRecord, _ messages: Messages) async {
        let records = messages.records
        (self.messages, losing, zone, path) = (
            messages, order.losing, TimeZones.zone(of: order, in: records), "/port-orders/" + order.id.uuid
        )
        switch notice.kind {
        case .dateProposed: stage = .dateProposed(until: order.proposalLapsesAt ?? order.closesAt, agreed: order.dueAt)
        case .completed: stage = .completed
        case .remark: stage = .remarked
        case .disputed: stage = .disputed(until: order.conflictUntil ?? .latest)
        case .stopped:
            let removal = order.removals.first { $0.numbers.isSortedAndContains(notice.numbers[0]) }
            stage = removal?.state == .cancelled ? .canceled : .failed
        case _ where notice.kind != .approved && order.state == .requested:
            stage = .unanswered(until: order.answerDeadline, order.silence)
            if messages.mayQuoteVerdicts {
                mismatches = await records.verdict(on: order)?.numbers(where: \.isMismatch).count ?? 0
            }
        case .requested, .approved, .moved, .dateKept, .corrected:
            stage = .scheduled
        }
        isUnfinished = order.state == .requested
        announce(portNowFrom: order.portNowFrom, at: order.updatedAt)
    }

    private mutating func announce(portNowFrom start: Timestamp?, at time: Timestamp) {
        switch stage {
        case .unanswered, .scheduled: earlyStart = start.map { $0 > time ? .from(zone.words($0)) : .anyMoment }
        case .dateProposed, .disputed, .failed, .canceled, .completed, .remarked: break
        }
    }

    func advice(to reader: Addressee.Reader) -> PortAdvice? {
        var advice = task(of: reader)
        if !isUnfinished || advice?.step != .prepare { advice?.earlyStart = earlyStart }
        return advice
    }

    private func task(of reader: Addressee.Reader) -> PortAdvice? {
        switch reader {
        case .desk(let ocn): return PortAdvice(step(isLosing: ocn == losing), link: messages.link(to: path, for: ocn))
        case .owner(let hasLogin):
            let carrier = losing.map(messages.company) ?? "your carrier"
            return switch stage {
            case .unanswered, .dateProposed, .scheduled:
                hasLogin
                    ? PortAdvice(.stopOnline(carrier: carrier), link: messages.link(to: "/login", for: losing))
                    : PortAdvice(.stopThrough(carrier: carrier), link: nil)
            case .completed, .canceled: PortAdvice(.report(carrier: carrier), link: nil)
            case .disputed, .failed, .remarked: nil
            }
        }
    }

    private func step(isLosing: Bool) -> PortAdvice.Step {
        switch stage {
        case .unanswered(let end, let silence):
            isLosing
                ? .answer(by: zone.words(deadline: end), silence, mismatches: mismatches)
                : .awaitAnswer(by: zone.words(deadline: end), silence)
        case .dateProposed(let end, let agreed): .answerDate(by: zone.words(end), agreed: zone.words(agreed))
        case .scheduled: isLosing ? .keepInService : .prepare
        case .disputed(let end): .resolveDispute(by: zone.words(deadline: end))
        case .failed: isLosing ? .nothing : .correct
        case .canceled: .nothing
        case .remarked: .readRemark
        case .completed: isLosing ? .disconnect : .testCalls
        }
    }
}

extension Messages {
    /// In a shared cluster, the gaining carrier's node and mail provider may send the losing carrier's notice.
    fileprivate var mayQuoteVerdicts: Bool { !records.isShared }

    /// Leads to a node of the carrier's own company, because nobody should enter a password at a competitor's.
    func link(to path: String, for carrier: OCN?) -> PortAdvice.Link? {
        guard let company = records.knownCharter?.company(of: carrier), company != records.nodeCompany else {
            return PortAdvice.Link(origin: nil, path: path)
        }
        return records.status.latest.members.first { $0.owner?.company == company }.map {
            PortAdvice.Link(origin: $0.api, path: path)
        }
    }
}
