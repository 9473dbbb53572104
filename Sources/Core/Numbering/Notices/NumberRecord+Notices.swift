extension NumberRecord {
    /// How long after a port took effect its notice is still caused by later versions, in milliseconds: three days. A
    /// version may complete a port and do something else besides.
    public static let noticePeriod: Int64 = 259_200_000

    /// Whether people are to be told about this version: it changed a PIN, a password, a contact, a port or a lock, or
    /// released the number. Of a port that is part of an order the order tells (`PortOrderNotice`).
    ///
    /// Depends on the record alone, so every node that has the version knows.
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
            // A number that rests was somebody's.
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

    /// Whether somebody has an account or a verified contact for this one number.
    public var hasSubscriber: Bool { password != nil || !contacts.addresses.isEmpty }

    /// How a message reaches the number itself.
    public var lineAddress: ContactAddress { type == .landline ? .voice(number) : .sms(number) }
}
