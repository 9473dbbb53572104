/// A notification caused by one change to a port order. Each recipient gets the notification only once, regardless of
/// how many of their numbers are in the order.
package struct PortOrderNotice: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// The port was requested and can still be stopped.
        case requested
        /// The numbers will be ported on the due date with no further approval.
        case approved
        /// The order was rescheduled.
        case moved
        /// An earlier date awaits the losing carrier's answer.
        case dateProposed
        /// The request for an earlier date has ended, and the agreed date stands.
        case dateKept
        case remark(by: PortParty)
        case corrected
        /// The numbers will not be ported. `reason` is a full sentence.
        case stopped(reason: String)
        case disputed(reason: String)
        case completed
    }

    package var kind: Kind
    /// The numbers whose subscribers and customers are notified, in ascending order.
    package var numbers: [TelephoneNumber]
    /// The carriers to notify. The carrier that made the change is not included.
    package var carriers: [OCN]
    /// Identifies the underlying event. Changes that should be reported in a single message have the same value.
    package var cause: String

    /// Whether to notify subscribers who can be reached only at the number being ported. Subscribers without a separate
    /// contact address get only essential messages.
    package var isForLines: Bool { kind != .approved }

    /// Whether subscribers and customers are told. Nothing changes for them until a new date is accepted.
    package var isForOwners: Bool {
        switch kind {
        case .dateProposed, .dateKept, .remark, .corrected: false
        case .requested, .approved, .moved, .stopped, .disputed, .completed: true
        }
    }
}

/// The numbers in a port order that one message is about.
package struct OrderedNumbers: Hashable, Sendable {
    /// One of the numbers, which is shown so that the recipient can recognize the order.
    package var first: TelephoneNumber
    package var count: Int
    package var order: Identifier
    /// The order's reference, if it has one and the recipient is one of its carriers.
    package var reference: String?

    package init(first: TelephoneNumber, count: Int, order: Identifier, reference: String? = nil) {
        self.first = first
        self.count = count
        self.order = order
        self.reference = reference
    }

    /// The text that follows the first number, such as ` and 299 others`.
    package var others: String {
        count > 2 ? " and \(count - 1) others" : count == 2 ? " and 1 other" : ""
    }
}

extension PortRecord {
    /// Returns the notifications caused by the change from the previous version, `former`, to this one. The result
    /// depends only on the arguments, so every node creates the same messages with the same IDs.
    package func notices(after former: PortRecord) -> [PortOrderNotice] {
        var notices: [PortOrderNotice] = []
        func others(_ party: PortParty?) -> [OCN] { PortOrderNotice.carriers(gaining, losing, except: party) }
        func add(_ kind: PortOrderNotice.Kind, _ numbers: [TelephoneNumber], _ carriers: [OCN], _ cause: String) {
            guard !numbers.isEmpty else {
                return
            }
            let cause = "port order \(id.uuid)" + cause
            notices.append(PortOrderNotice(kind: kind, numbers: numbers, carriers: carriers, cause: cause))
        }
        for removal in removals where removal.obstacle == nil {
            let known = former.removals.first { $0.isLike(removal) }?.numbers ?? []
            // Group removals by hour, because a user might remove hundreds of numbers one at a time.
            let hour = removal.at.millisecondsSinceEpoch / 3_600_000
            var cause = " \(removal.state) \(hour)"
            // A second reason within the hour is news.
            let isSecond = former.removals.contains {
                $0.obstacle == nil && $0.state == removal.state && $0.at.millisecondsSinceEpoch / 3_600_000 == hour
            }
            if isSecond, known.isEmpty { cause += " " + removal.sentence }
            let isLapsed: Bool = removal.state == .expired && former.state == .conflict
            let reason: String = isLapsed ? "The carriers did not resolve their dispute in time." : removal.sentence
            add(.stopped(reason: reason), removal.numbers.subtracting(known), others(removal.by), cause)
        }
        // An order can return to an earlier due date, which is a new event.
        let schedule = " \(dueAt.millisecondsSinceEpoch)" + (reschedulings > 0 ? " \(reschedulings)" : "")
        // The notice of the completion follows *Port now* within a minute.
        let isResumed: Bool = former.state == .conflict && state != .conflict
        if dueAt != former.dueAt && former.state != .placing && !isPortNow(after: former) || isResumed {
            add(.moved, numbers, others(changedBy), schedule)
        }
        switch amendment(after: former) {
        case .remark(let party):
            let subject = numbers.isEmpty ? allNumbers : numbers
            add(.remark(by: party), subject, others(party), " \(details.conversation.count) \(updatedAt)")
        case .corrected: add(.corrected, numbers, [losing], schedule)
        default: break
        }
        if proposedDueAt != nil, proposedDueAt != former.proposedDueAt {
            add(.dateProposed, numbers, [losing], schedule)
        }
        if let end = endOfProposal(in: former) { add(.dateKept, numbers, others(end.party), schedule) }
        switch (former.state, state) {
        case (.placing, .requested), (.placing, .approved): add(.requested, numbers, [losing], "")
        case (.requested, .approved), (.requested, .moving): add(.approved, numbers, others(changedBy), schedule)
        case (.requested, .requested):
            // Like removals, approvals of some numbers are grouped by hour.
            let hour = updatedAt.millisecondsSinceEpoch / 3_600_000
            add(.approved, agreed.subtracting(former.agreed), [gaining], schedule + " partly \(hour)")
        case (.requested, .conflict), (.approved, .conflict):
            add(.disputed(reason: (conflictCause ?? .general).sentence), numbers, others(changedBy), schedule)
        case (.moving, .completed): add(.completed, numbers, [losing, gaining], "")
        default: break
        }
        return notices
    }

    /// Returns the notification event for the recipient who has the given numbers.
    ///
    /// `due` is the order's due date in the numbers' local time. `company` returns an OCN's display name.
    package func event(
        _ kind: PortOrderNotice.Kind,
        _ numbers: OrderedNumbers,
        due: String,
        company: (OCN) -> String
    ) -> NotificationEvent {
        kind.event(numbers, gaining: company(gaining), losing: company(losing), due: due)
    }
}

extension NumberRecord {
    /// Returns the notice of a remark, a correction or a date of a single port, which reads like an order's.
    package func amendmentNotice(after former: NumberRecord?) -> PortOrderNotice? {
        guard let port, let amendment = portAmendment(after: former) else { return nil }
        let (kind, party): (PortOrderNotice.Kind, PortParty?) =
            switch amendment {
            case .remark(let party): (.remark(by: party), party)
            case .corrected: (.corrected, .gaining)
            case .rescheduled: (.moved, port.changedBy)
            case .dateProposed: (.dateProposed, .gaining)
            case .dateKept: (.dateKept, port.changedBy)
            }
        return PortOrderNotice(
            kind: kind,
            numbers: [number],
            carriers: PortOrderNotice.carriers(port.gaining, port.losing, except: party),
            cause: "n\(number.digits) \(provenance.time.millisecondsSinceEpoch) \(provenance.requestID)"
        )
    }
}

extension PortOrderNotice {
    /// Returns the carriers to notify of an action by `party`.
    fileprivate static func carriers(_ gaining: OCN, _ losing: OCN?, except party: PortParty?) -> [OCN] {
        [party == .losing ? nil : losing, party == .gaining ? nil : gaining].compactMap(\.self)
    }
}

extension PortOrderNotice.Kind {
    /// `gaining` and `losing` are the carriers' names.
    package func event(_ numbers: OrderedNumbers, gaining: String, losing: String, due: String) -> NotificationEvent {
        switch self {
        case .remark(let party):
            .portRemark(
                numbers,
                gaining: gaining,
                author: party == .gaining ? gaining : party == .losing ? losing : "A system administrator"
            )
        case .corrected: .portCorrected(numbers, gaining: gaining)
        case .requested: .portOrderRequested(numbers, gaining: gaining, due: due)
        case .approved: .portOrderApproved(numbers, gaining: gaining, due: due)
        case .moved: .portOrderMoved(numbers, gaining: gaining, due: due)
        case .dateProposed: .portOrderDateProposed(numbers, gaining: gaining, due: due)
        case .dateKept: .portOrderDateKept(numbers, gaining: gaining, due: due)
        case .disputed(let reason): .portDisputed(numbers, gaining: gaining, reason: reason)
        case .stopped(let reason): .portOrderStopped(numbers, gaining: gaining, reason: reason)
        case .completed: .portOrderCompleted(numbers, gaining: gaining, losing: losing)
        }
    }
}

extension PortRemoval {
    /// Why the numbers will not be ported, as a sentence for notifications.
    fileprivate var sentence: String {
        if let cause {
            return cause.sentence
        }
        switch (state, by) {
        case (.expired, _): return "The losing carrier did not respond in time."
        case (_, .gaining): return "The gaining carrier canceled the port."
        case (_, .subscriber): return "The subscriber or customer stopped the port."
        case (_, .losing): return "The losing carrier stopped the port for its customer."
        case (_, .registry), (_, nil): return "The registry stopped the port."
        }
    }
}
