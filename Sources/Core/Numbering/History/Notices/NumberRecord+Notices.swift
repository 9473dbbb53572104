extension NumberRecord {
    /// How long after a port completes a new version of the record can still trigger the completion notification, in
    /// milliseconds (three days). An unrelated command may be the first to store the completion, and an earlier release
    /// doesn't mark that version.
    package static let noticePeriod: Int64 = 259_200_000

    /// Whether this version of the record triggers notifications, because it changed a PIN, password, contact, port or
    /// lock, or released the number. For a port that is part of an order, the order sends the notifications
    /// (`PortNotice`).
    ///
    /// The result depends only on the record, so every node that has this version reaches the same result.
    package var causesNotices: Bool {
        if provenance.isResealed { return false }
        if reportsCompletedPort { return true }
        switch provenance.operation {
        case .requestPort, .approvePort, .rejectPort, .cancelPort, .resubmitPort, .disputePort:
            return port?.order == nil
        case .completePort: return port?.order == nil && PortOutcome(of: self) != nil
        case .setPIN, .clearPIN, .restorePort: return true
        case .lockNumber: return stateUntil == nil && state != .available
        case .unlockNumber: return !liftsHold
        case .setCustomerPIN: return hasSubscriber
        case .setPassword: return portProtection.passwordResetAt == provenance.time
        case .releaseNumber:
            // A released number has a subscriber to notify only if it was in service, in which case it is now aging.
            return state == .aging
        case .verifyContact, .removeContact:
            return portProtection.contactChangedAt == provenance.time
        case .refusePIN:
            return portProtection.attempts.lockOut(at: provenance.time) != nil
        default:
            return false
        }
    }

    /// Whether this version of the record may have completed a port that is not part of a port order.
    var reportsCompletedPort: Bool {
        guard let port, port.order == nil, port.state == .completed else { return false }
        return provenance.operation == .completePort || tenure.map { $0.storesPort && $0.version > 0 } == true
            || provenance.time < port.changedAt.adding(milliseconds: Self.noticePeriod)
    }

    /// Whether the number has its own subscriber login or a verified contact.
    package var hasSubscriber: Bool {
        password != nil || ContactKind.allCases.contains { contacts.text(of: $0) != nil }
    }

    /// The address for sending a message to the number itself.
    package var lineAddress: ContactAddress { type == .landline ? .voice(number) : .sms(number) }

    /// The same for a notice about a port. A customer's line may be a desk phone, so it gets a text only if it is known to be mobile.
    package var portAddress: ContactAddress {
        customer != nil && !hasSubscriber && type != .mobile ? .voice(number) : lineAddress
    }
}
