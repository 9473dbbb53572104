extension NumberRecord {
    /// How long after a port completes later versions still trigger its notification, in milliseconds: three days. This
    /// is needed because one version can complete a port and make another change as well.
    public static let noticePeriod: Int64 = 259_200_000

    /// Whether this version triggers notifications: it changed a PIN, password, contact, port or lock, or released the
    /// number. For a port that is part of an order, the order sends the notifications (`PortOrderNotice`).
    ///
    /// The result depends only on the record, so every node that has the version agrees.
    public var causesNotices: Bool {
        if reportsCompletedPort { return true }
        switch provenance.operation {
        case .requestPort: return port?.order == nil
        case .setPIN, .clearPIN, .restorePort, .resubmitPort, .approvePort, .rejectPort, .disputePort, .cancelPort,
            .lockNumber, .unlockNumber:
            return true
        case .setCustomerPIN: return hasSubscriber
        case .setPassword: return portProtection.passwordResetAt == provenance.time
        case .releaseNumber:
            // Only a number that was in service ages, so only then is there a subscriber to notify.
            return state == .aging
        case .verifyContact, .removeContact:
            return portProtection.contactChangedAt == provenance.time
        case .refusePIN:
            return portProtection.attempts.lockOut(at: provenance.time) != nil
        default:
            return false
        }
    }

    /// Whether this version may be the one that completed a single port.
    var reportsCompletedPort: Bool {
        guard let port, port.order == nil, port.state == .completed else { return false }
        return provenance.operation == .completePort
            || provenance.time < port.changedAt.adding(milliseconds: Self.noticePeriod)
    }

    /// Whether the number has its own subscriber login or a verified contact.
    public var hasSubscriber: Bool { password != nil || !contacts.addresses.isEmpty }

    /// The address for sending a message to the number itself.
    public var lineAddress: ContactAddress { type == .landline ? .voice(number) : .sms(number) }
}
