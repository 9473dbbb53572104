/// A notification caused by one version of a number's record.
package struct NumberNotice: Hashable, Sendable {
    /// The recipients of a notification.
    package enum Audience: String, CaseIterable, Sendable {
        case subscriber
        /// The users and the contact of the number's customer.
        case customer
        /// The carrier that holds the number.
        case carrier
        case losingCarrier
        case gainingCarrier
    }

    package var event: NotificationEvent
    /// Identifies the underlying event. All notifications about the same event have the same value, even if different
    /// record versions triggered them.
    package var cause: String
    package var audience: [Audience]
    /// The losing and gaining carriers, if the notification is about a port.
    package var losing: OCN?
    package var gaining: OCN?

    /// Whether the event removed the customer or contacts from the record, in which case the recipients are taken from
    /// the previous version.
    package var concernsFormerOwner: Bool {
        switch event {
        case .portCompleted, .released, .subscriberPasswordReset: true
        default: false
        }
    }
}

extension NumberRecord {
    /// Returns the notifications that this version of the record triggers, with port notifications first. The result
    /// depends only on the arguments, so all nodes create the same messages with the same IDs.
    ///
    /// `former` is the previous version, or `nil` if no reachable node has it. `company` returns an OCN's company name.
    package func notices(after former: NumberRecord?, company: (OCN) -> String) -> [NumberNotice] {
        guard causesNotices else { return [] }
        let isHold =
            [.lockNumber, .unlockNumber].contains(provenance.operation)
            && former?.locks.symmetricDifference(locks) == .legalHold
        return [
            completionNotice(after: former, company), portNotice(company), isHold ? nil : operationNotice,
            customersReleaseNotice(after: former),
        ].compactMap(\.self)
    }

    /// A customer that has locked a number expects to keep it. It hears once of a bulk release, and not for each number.
    private func customersReleaseNotice(after former: NumberRecord?) -> NumberNotice? {
        guard provenance.operation == .releaseNumber, let stateUntil, let former, let customer = former.customer,
            former.ocn == ocn, former.locks.contains(.subscriberPort)
        else { return nil }
        var notice = notice(.released(number: number, until: stateUntil), [.customer])
        let hour = provenance.time.millisecondsSinceEpoch / 3_600_000
        notice.cause = "release \(customer) \(provenance.requestID) \(hour)"
        return notice
    }

    private static let portAudience: [NumberNotice.Audience] = [
        .subscriber, .customer, .losingCarrier, .gainingCarrier,
    ]

    /// Returns the notification for a port that this version of the record completed. Every command first completes any
    /// port that is due, and may then replace or remove that port in the record.
    private func completionNotice(after former: NumberRecord?, _ company: (OCN) -> String) -> NumberNotice? {
        let settled = former?.settled(at: provenance.time)
        let moved = settled.flatMap { $0.ocn == former?.ocn ? nil : $0 } ?? self
        // Skip ports that belong to a port order, because the order sends one notification for all its numbers.
        guard let port = moved.port, port.order == nil, port.state == .completed,
            CompletedPort(port) != CompletedPort(former?.port) || former?.port?.isReversed == true,
            former != nil || moved.reportsCompletedPort
        else { return nil }
        let losing = port.losing.map(company) ?? "its carrier"
        let event = NotificationEvent.portCompleted(number: number, gaining: company(port.gaining), losing: losing)
        return moved.notice(event, at: port.changedAt, Self.portAudience)
    }

    private func portNotice(_ company: (OCN) -> String) -> NumberNotice? {
        guard let port, port.order == nil, !amendsPort else { return nil }
        let gaining = company(port.gaining)
        switch (port.state, provenance.operation) {
        case (.requested, .requestPort), (.requested, .resubmitPort), (.requested, .restorePort):
            let deadline = port.deadline ?? port.dueAt
            return notice(.portRequested(number: number, gaining: gaining, deadline: deadline), Self.portAudience)
        case (.cooling, .requestPort), (.cooling, .restorePort), (.approved, .approvePort), (.approved, .restorePort),
            (.approved, .resubmitPort):
            return notice(.portPending(number: number, gaining: gaining, completes: port.dueAt), Self.portAudience)
        case (.rejected, .rejectPort), (.conflict, .disputePort):
            let reason = (port.cause ?? .general).sentence
            let event: NotificationEvent =
                port.state == .conflict
                ? .portDisputed(.init(first: number, count: 1, order: id), gaining: gaining, reason: reason)
                : .portRejected(number: number, gaining: gaining, reason: reason)
            let audience: [NumberNotice.Audience] = Self.portAudience.filter {
                $0 != .losingCarrier || port.changedBy == nil
            }
            return notice(event, audience)
        case (.cancelled, .cancelPort), (.cancelled, .lockNumber):
            // If an earlier version canceled the port, adding a lock must not report the cancellation again.
            guard port.changedAt == provenance.time else { return nil }
            return notice(.portStopped(number: number, gaining: gaining), Self.portAudience)
        default: return nil
        }
    }

    private var operationNotice: NumberNotice? {
        switch provenance.operation {
        case .releaseNumber: return stateUntil.map { notice(.released(number: number, until: $0), [.subscriber]) }
        case .setPIN: return notice(.pinChanged(number: number, isSet: true), [.subscriber, .customer, .carrier])
        case .setCustomerPIN:
            // The customer, the carrier and any contact shared by several numbers each get one notification for all the
            // numbers.
            var notice = notice(.pinChanged(number: number, isSet: true), [.subscriber])
            notice.cause = "customer PIN \(provenance.requestID) \(provenance.time.millisecondsSinceEpoch)"
            return hasSubscriber ? notice : nil
        case .clearPIN: return notice(.pinChanged(number: number, isSet: false), [.subscriber])
        case .setPassword:
            guard portProtection.passwordResetAt == provenance.time else { return nil }
            return notice(.subscriberPasswordReset(number: number), [.subscriber, .customer, .carrier])
        case .verifyContact, .removeContact:
            guard portProtection.contactChangedAt == provenance.time else { return nil }
            let isSet = provenance.operation == .verifyContact
            return notice(.contactChanged(number: number, isSet: isSet), [.subscriber, .customer])
        case .refusePIN:
            return portProtection.attempts.lockOut(at: provenance.time).map { until in
                notice(.wrongPINs(number: number, until: until), at: until, [.subscriber, .customer])
            }
        case .lockNumber, .unlockNumber:
            let isLocked = !locks.isDisjoint(with: Self.portLocks)
            var notice = notice(.portLockChanged(number: number, isLocked: isLocked), [.subscriber])
            guard let customer, !hasSubscriber else { return notice }
            // A customer hears once of a request, however many of its numbers that locks.
            let hour = provenance.time.millisecondsSinceEpoch / 3_600_000
            (notice.audience, notice.cause) = (
                [.customer], "lock \(isLocked) \(customer) \(provenance.requestID) \(hour)"
            )
            return notice
        default: return nil
        }
    }

    private func notice(
        _ event: NotificationEvent,
        at time: Timestamp? = nil,
        _ audience: [NumberNotice.Audience]
    ) -> NumberNotice {
        NumberNotice(
            event: event,
            cause: "n\(number.digits) \((time ?? provenance.time).millisecondsSinceEpoch)",
            audience: audience,
            losing: port?.losing,
            gaining: port?.gaining
        )
    }
}

extension PortCause {
    /// A sentence that explains the cause, for use in notifications.
    var sentence: String {
        switch self {
        case .numberNotServed: "The losing carrier does not serve the number."
        case .accountNumberMismatch: "The account number does not match."
        case .postalCodeMismatch: "The ZIP or postal code does not match."
        case .passcodeMismatch: "The account passcode does not match."
        case .notAuthorised: "The subscriber did not authorize the port."
        case .requestNotReceived: "The losing carrier did not receive the port request."
        case .notConfirmed: "The losing carrier has not confirmed the port yet."
        case .dueDateMismatch: "The due date is not the agreed date."
        case .general: "The losing carrier disputes the port."
        case .gainingCarrierInactive: "The gaining carrier is no longer active."
        }
    }
}
