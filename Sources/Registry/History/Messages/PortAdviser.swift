import Numbering
import Replication

/// Chooses what a notice about a port advises each of its readers to do.
struct PortAdviser {
    private let messages: Messages
    private let kind: PortNotice.Kind
    private let port: PortRecord
    private let zone: CivilZone
    private var mismatches: Int = 0

    init(_ kind: PortNotice.Kind, of port: PortRecord, _ zone: CivilZone, _ messages: Messages) async {
        (self.messages, self.kind, self.port, self.zone) = (messages, kind, port, zone)
        // In a shared cluster, the gaining carrier's node and mail provider may send the losing carrier's notice.
        guard awaitsAnswer, !messages.records.isShared else { return }
        mismatches = await messages.records.verdict(on: port)?.numbers(where: \.isMismatch).count ?? 0
    }

    /// Whether the notice says when numbers are going to port.
    private var isAnnouncement: Bool {
        switch kind {
        case .requested, .approved, .moved, .dateKept, .corrected: true
        case .dateProposed, .remark, .stopped, .disputed, .completed: false
        }
    }

    private var awaitsAnswer: Bool { isAnnouncement && kind != .approved && port.state == .requested }

    /// The time before which an owner must have heard the notice, even at night.
    var urgentUntil: Timestamp? { isAnnouncement ? port.portNowFrom ?? port.dueAt : nil }

    func advice(to reader: Addressee.Reader) -> PortAdvice? {
        var advice: PortAdvice? = task(of: reader)
        // While some numbers still need an answer, *Port now* is refused.
        if isAnnouncement, port.state != .requested || advice?.step != .prepare {
            advice?.earlyStart = port.portNowFrom.map { $0 > port.updatedAt ? .from(zone.words($0)) : .anyMoment }
        }
        return advice
    }

    private func task(of reader: Addressee.Reader) -> PortAdvice? {
        let carrier: String = messages.company(port.losing)
        switch (reader, kind) {
        case (.desk(let ocn), _):
            return PortAdvice(step(isLosing: ocn == port.losing), link: messages.link(to: port.address.path, for: ocn))
        case (.owner(hasLogin: true), _) where isAnnouncement:
            return PortAdvice(.stopOnline(carrier: carrier), link: messages.link(to: "/login", for: port.losing))
        case (.owner, _) where isAnnouncement: return PortAdvice(.stopThrough(carrier: carrier), link: nil)
        case (.owner, .completed), (.owner, .stopped(_, isCanceled: true)):
            return PortAdvice(.report(carrier: carrier), link: nil)
        case (.owner, _): return nil
        }
    }

    private func step(isLosing: Bool) -> PortAdvice.Step {
        switch kind {
        case _ where awaitsAnswer:
            isLosing
                ? .answer(by: zone.words(deadline: port.answerDeadline), port.silence, mismatches: mismatches)
                : .awaitAnswer(by: zone.words(deadline: port.answerDeadline), port.silence)
        case .requested, .approved, .moved, .dateKept, .corrected: isLosing ? .keepInService : .prepare
        case .dateProposed:
            .answerDate(by: zone.words(port.proposalLapsesAt ?? port.closesAt), agreed: zone.words(port.dueAt))
        case .disputed: .resolveDispute(by: zone.words(deadline: port.conflictUntil ?? .latest))
        case .stopped(_, let isCanceled): isLosing || isCanceled && !port.needsCorrection ? .nothing : .correct
        case .remark: .readRemark
        case .completed: isLosing ? .disconnect : .testCalls
        }
    }
}

extension Messages {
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
