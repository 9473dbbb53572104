/// What somebody is to be told because of one version of a number's record.
public struct NumberNotice: Hashable, Sendable {
    /// Who is told.
    public enum Audience: String, CaseIterable, Sendable {
        case subscriber
        /// The users and the contact of the number's customer.
        case customer
        /// The carrier that holds the number.
        case carrier
        case losingCarrier
        case gainingCarrier
    }

    public var event: NotificationEvent
    /// Names what happened: the same for every version that tells of the same thing.
    public var cause: String
    public var audience: [Audience]
    /// The carriers of the port, where the notice is about one.
    public var losing: OCN?
    public var gaining: OCN?

    /// Whether the event removed the customer or the contacts from the record, so that the version before names who to tell.
    public var concernsFormerOwner: Bool {
        switch event {
        case .portCompleted, .released, .subscriberPasswordReset: true
        default: false
        }
    }
}

extension NumberRecord {
    /// The notices that this version causes. Depends only on its arguments, so that every node creates the same messages
    /// under the same IDs.
    ///
    /// - Parameters:
    ///   - former: The version before; `nil` if no reachable node has it.
    ///   - company: The name of an OCN's company.
    /// - Returns: Those about its port first.
    public func notices(after former: NumberRecord?, company: (OCN) -> String) -> [NumberNotice] {
        guard causesNotices else { return [] }
        return [completionNotice(after: former, company), portNotice(company), operationNotice].compactMap(\.self)
    }

    private static let portAudience: [NumberNotice.Audience] = [
        .subscriber, .customer, .losingCarrier, .gainingCarrier,
    ]

    /// Any command first completes a port that is due, and may then replace or remove it.
    private func completionNotice(after former: NumberRecord?, _ company: (OCN) -> String) -> NumberNotice? {
        let settled = former?.settled(at: provenance.time)
        let moved = settled.flatMap { $0.ocn == former?.ocn ? nil : $0 } ?? self
        // A port order sends one notice for all its numbers.
        guard let port = moved.port, port.order == nil, port.state == .completed, port != former?.port,
            former != nil || moved.reportsCompletedPort
        else { return nil }
        let losing = port.losing.map(company) ?? "its carrier"
        let event = NotificationEvent.portCompleted(number: number, gaining: company(port.gaining), losing: losing)
        return moved.notice(event, at: port.changedAt, Self.portAudience)
    }

    private func portNotice(_ company: (OCN) -> String) -> NumberNotice? {
        guard let port, port.order == nil else { return nil }
        let gaining = company(port.gaining)
        switch (port.state, provenance.operation) {
        case (.requested, .requestPort), (.requested, .resubmitPort), (.requested, .restorePort):
            let deadline = port.respondBy ?? port.dueAt
            return notice(.portRequested(number: number, gaining: gaining, deadline: deadline), Self.portAudience)
        case (.cooling, .requestPort), (.cooling, .restorePort), (.approved, .approvePort), (.approved, .restorePort),
            (.approved, .resubmitPort):
            return notice(.portPending(number: number, gaining: gaining, completes: port.dueAt), Self.portAudience)
        case (.rejected, .rejectPort), (.conflict, .disputePort):
            let reason = (port.cause ?? .general).sentence
            let event = NotificationEvent.portRejected(number: number, gaining: gaining, reason: reason)
            return notice(event, [.subscriber, .customer, .gainingCarrier])
        case (.cancelled, .cancelPort), (.cancelled, .lockNumber):
            // A later lock finds the port canceled already.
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
            // The customer and the carrier get one notice for all numbers. So does a contact that several numbers share.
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
            return notice(.portLockChanged(number: number, isLocked: isLocked), [.subscriber])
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
    /// For people.
    var sentence: String {
        switch self {
        case .numberNotServed: "The carrier that was asked does not serve the number."
        case .accountNumberMismatch: "The account number given is another one."
        case .postalCodeMismatch: "The ZIP code given is another one."
        case .passcodeMismatch: "The account's passcode is another one."
        case .notAuthorised: "The subscriber did not ask for it."
        case .requestNotReceived: "The carrier that was asked did not get the request."
        case .notConfirmed: "The carrier that was asked has not confirmed it yet."
        case .dueDateMismatch: "Another date was agreed."
        case .general: "The carrier that was asked objects."
        case .gainingCarrierInactive: "The carrier that asked gets no numbers any more."
        }
    }
}
