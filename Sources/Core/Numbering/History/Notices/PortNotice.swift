/// A notification caused by one step of a port. Each recipient gets it once, however many of their numbers the port has.
package struct PortNotice: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// The port was requested and can still be stopped.
        case requested(hasPIN: Bool)
        /// The numbers will be ported on the due date with no further approval.
        case approved
        case moved
        /// An earlier date awaits the losing carrier's answer.
        case dateProposed
        /// The request for an earlier date has ended, and the agreed date stands.
        case dateKept
        /// The text stays in the registry, where it is sealed and can be erased.
        case remark(by: PortParty)
        case corrected
        /// The numbers will not be ported. `reason` is a full sentence.
        case stopped(reason: String, isCanceled: Bool)
        case disputed(reason: String)
        case completed
    }

    package let kind: Kind
    /// The numbers that it is about, in ascending order.
    package let numbers: [TelephoneNumber]
    /// The carriers to notify. The one that took the step is not among them, unless it completed the port.
    package fileprivate(set) var carriers: [OCN]
    /// Identifies the underlying event. Changes that should be reported in a single message have the same value.
    package let cause: String
    /// Whether it is worth a text or a call to an owner who has no other address than a number in the port.
    package let isForLines: Bool

    /// Whether subscribers and customers are told. Nothing changes for them until a new date is accepted.
    package var isForOwners: Bool {
        switch kind {
        case .dateProposed, .dateKept, .remark, .corrected: false
        case .requested, .approved, .moved, .stopped, .disputed, .completed: true
        }
    }
}

extension PortRecord {
    /// Returns the notifications of the step from `former`, which is `nil` for a new port. The result depends only on
    /// the arguments, so every node creates the same messages with the same IDs.
    package func notices(after former: PortRecord?) -> [PortNotice] {
        // An order can return to an earlier due date, which is a new event.
        let schedule: String = " \(dueAt.millisecondsSinceEpoch)" + (reschedulings > 0 ? " \(reschedulings)" : "")
        let was: PortStage = former?.state ?? .placing
        let isMoved: Bool = dueAt != former?.dueAt
        let amendment: PortAmendment? = former.flatMap(amendment(after:))
        var notices: [PortNotice] = removalNotices(after: former)
        func add(_ kind: PortNotice.Kind, except party: PortParty?, _ cause: String = schedule) {
            let isForLines: Bool = kind != .approved || isMoved || was == .conflict
            notices += notice(kind, count > 0 ? numbers : allNumbers, except: party, cause, isForLines: isForLines)
        }
        switch state {
        case .completed where was != .completed: add(.completed, except: nil, "")
        case .conflict where was != .conflict:
            add(.disputed(reason: (conflictCause ?? .general).sentence), except: changedBy)
        case .requested where was != .requested, .approved where pin != nil && was != .approved:
            add(.requested(hasPIN: pin != nil), except: changedBy, was == .placing ? "" : schedule)
        case .approved where was != .approved, .moving where was == .requested: add(.approved, except: changedBy)
        case .requested, .approved:
            // Like removals, approvals of some numbers are grouped by hour.
            let part: [TelephoneNumber] = agreed.subtracting(former?.agreed ?? [])
            notices += notice(
                .approved,
                part,
                except: .losing,
                schedule + " partly \(updatedAt.hour)",
                isForLines: false
            )
            if isMoved { add(.moved, except: changedBy) }
            // The notice of a correction has the new deadline.
            if isMoved, amendment == .corrected { notices[notices.count - 1].carriers = [] }
        default: break
        }
        guard let former else { return notices }
        switch amendment {
        // A step's own remarks need no second notice.
        case .remark(let party) where provenance.operation == .requestPort && !isMoved:
            if proposedDueAt != former.proposedDueAt, isInNumber { break }
            add(.remark(by: party), except: party, " \(details.conversation.count) \(updatedAt)")
        case .corrected: add(.corrected, except: .gaining)
        default: break
        }
        if proposedDueAt != nil, proposedDueAt != former.proposedDueAt { add(.dateProposed, except: .gaining) }
        if let end = endOfProposal(in: former) { add(.dateKept, except: end.party) }
        return notices
    }

    private func removalNotices(after former: PortRecord?) -> [PortNotice] {
        let earlier: [PortRemoval] = (former?.removals ?? []).filter { $0.obstacle == nil }
        return removals.filter { $0.obstacle == nil }.flatMap { removal -> [PortNotice] in
            let known: [TelephoneNumber] = earlier.first { $0.isLike(removal) }?.numbers ?? []
            // A user might remove hundreds of numbers one at a time, but a second reason within the hour is news.
            let isSecond: Bool = earlier.contains { $0.state == removal.state && $0.at.hour == removal.at.hour }
            let isLapsed: Bool = removal.state == .expired && former?.state == .conflict
            return notice(
                .stopped(
                    reason: isLapsed ? "The carriers did not resolve their dispute in time." : removal.sentence,
                    isCanceled: removal.state == .cancelled
                ),
                removal.numbers.subtracting(known),
                except: removal.by,
                " \(removal.state) \(removal.at.hour)" + (isSecond && known.isEmpty ? " " + removal.sentence : "")
            )
        }
    }

    private func notice(
        _ kind: PortNotice.Kind,
        _ numbers: [TelephoneNumber],
        except party: PortParty?,
        _ step: String,
        isForLines: Bool = true
    ) -> [PortNotice] {
        guard let first = numbers.first else { return [] }
        // Several versions of a number can show one completion, and several amendments can share a millisecond.
        let own: String =
            switch kind {
            case .completed: "\(changedAt.millisecondsSinceEpoch)"
            case .requested, .approved, .stopped, .disputed: "\(updatedAt.millisecondsSinceEpoch)"
            default: "\(updatedAt.millisecondsSinceEpoch) \(provenance.requestID)"
            }
        let cause: String = isInNumber ? "n\(first.digits) \(own)" : "port order \(id.uuid)" + step
        let carriers: [OCN] = [party == .losing ? nil : losing, party == .gaining ? nil : gaining].compactMap(\.self)
        return [PortNotice(kind: kind, numbers: numbers, carriers: carriers, cause: cause, isForLines: isForLines)]
    }
}

extension NumberRecord {
    /// Returns the steps that this version stores of the number's own ports. Every command first completes a port that
    /// is due, and may then replace it. `former` is the previous version, or `nil` if no reachable node has it.
    package func portSteps(after former: NumberRecord?) -> [(port: PortRecord, former: PortRecord?)] {
        let time: Timestamp = provenance.time
        if let settled = former?.settled(at: time), settled.ocn != former?.ocn {
            return [settled.portStep(after: former, at: time), portStep(after: settled, at: time)].compactMap(\.self)
        }
        guard former != nil || port?.changedAt == time || reportsCompletedPort else { return [] }
        return [portStep(after: former, at: time)].compactMap(\.self)
    }

    private func portStep(after former: NumberRecord?, at time: Timestamp) -> (PortRecord, PortRecord?)? {
        guard let port = asPort(at: time), port.isInNumber, !port.isReversed else { return nil }
        let isSame: Bool = former?.port?.requestedAt == self.port?.requestedAt && former?.port?.gaining == port.gaining
        return (port, isSame ? former?.asPort(at: time) : nil)
    }
}

extension PortRemoval {
    /// Why the numbers will not be ported, as a sentence for notifications.
    fileprivate var sentence: String {
        if let cause { return cause.sentence }
        switch (state, by) {
        case (.expired, _): return "The losing carrier did not respond in time."
        case (_, .gaining): return "The gaining carrier canceled the port."
        case (_, .subscriber): return "The subscriber or customer stopped the port."
        case (_, .losing): return "The losing carrier stopped the port for its customer."
        case (_, .registry), (_, nil): return "The registry stopped the port."
        }
    }
}

extension Timestamp {
    /// Counts the hours since the epoch, by which notices are grouped.
    var hour: UInt64 { millisecondsSinceEpoch / 3_600_000 }
}
