/// A notification caused by one version of a number's record, other than a `PortNotice`.
package struct NumberNotice: Hashable, Sendable {
    /// The recipients of a notification.
    package enum Audience: String, CaseIterable, Sendable {
        case subscriber
        /// The users and the contact of the number's customer.
        case customer
        /// The carrier that holds the number.
        case carrier
    }

    package var event: NotificationEvent
    /// Identifies the underlying event. All notifications about the same event have the same value, even if different
    /// record versions triggered them.
    package var cause: String
    package var audience: [Audience]

    /// Whether the event removed the customer or contacts from the record, in which case the recipients are taken from
    /// the previous version.
    package var concernsFormerOwner: Bool {
        switch event {
        case .released, .subscriberPasswordReset: true
        default: false
        }
    }
}

extension NumberRecord {
    /// Returns the notifications that this version of the record triggers. The result
    /// depends only on the arguments, so all nodes create the same messages with the same IDs.
    ///
    /// `former` is the previous version, or `nil` if no reachable node has it.
    package func notices(after former: NumberRecord?) -> [NumberNotice] {
        guard causesNotices else { return [] }
        let isHold =
            [.lockNumber, .unlockNumber].contains(provenance.operation)
            && former?.locks.symmetricDifference(locks) == .legalHold
        return [isHold ? nil : operationNotice, customersReleaseNotice(after: former)].compactMap(\.self)
    }

    /// A customer that has locked a number expects to keep it. It hears once of a bulk release, and not for each number.
    private func customersReleaseNotice(after former: NumberRecord?) -> NumberNotice? {
        guard provenance.operation == .releaseNumber, let stateUntil, let former, let customer = former.customer,
            former.ocn == ocn, former.locks.contains(.subscriberPort)
        else { return nil }
        var notice = notice(.released(number: number, until: stateUntil), [.customer])
        notice.cause = "release \(customer) \(provenance.requestID) \(provenance.time.hour)"
        return notice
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
            notice.audience = [.customer]
            notice.cause = "lock \(isLocked) \(customer) \(provenance.requestID) \(provenance.time.hour)"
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
            audience: audience
        )
    }
}
