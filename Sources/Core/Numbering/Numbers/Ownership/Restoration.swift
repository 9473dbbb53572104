/// What a reversal restores for a number's owner: the version before the port, with the changes that the owner has made
/// since.
struct Restoration: Sendable {
    private(set) var record: NumberRecord
    /// Whether the result depends on versions that follow the port, which an erasure must then keep.
    private(set) var needsLaterVersions = false
    /// Whether only the owner can have logged in since the port.
    private var isOwnersLogIn = true

    init(_ beforePort: NumberRecord) {
        record = beforePort
    }

    /// Takes over the owner's changes from a version that follows the port. `former` is `nil` if the version before that
    /// one is missing.
    mutating func follow(_ next: NumberRecord, after former: NumberRecord?, isSameOwner: Bool) {
        let operation = next.provenance.operation
        // After a mistaken port, somebody else receives the reset codes that are sent to the number.
        let isReset = operation == .setPassword && next.portProtection.passwordResetAt == next.updatedAt
        if !isSameOwner || isReset { isOwnersLogIn = false }

        if former == nil || operation == .verifyContact || operation == .removeContact {
            let contacts = record.contacts
            defer { if isOwnersLogIn || record.contacts != contacts { needsLaterVersions = true } }
            for kind in ContactKind.allCases {
                let kept: String? = record.contacts.text(of: kind)
                let before: String? = (former ?? record).contacts.text(of: kind)
                let mayBeKept: Bool = before == kept || before?.isSealed == true || kept?.isSealed == true
                if isOwnersLogIn {
                    record.contacts.take(kind, from: next.contacts)
                } else if mayBeKept, next.contacts.text(of: kind) != before,
                    former == nil || !next.provenance.isResealed
                {
                    // A removed contact must not work again, even if somebody else removed it.
                    record.contacts[kind] = nil
                }
            }
        }
        // Reachability is left out, because URIs that were set after the port lead to the gaining carrier's service.
        guard isOwnersLogIn, operation == .updateNumber, next.provenance.role == .subscriber, let former else { return }
        needsLaterVersions = true
        // The subscriber's update may be the first version to store the port, together with the port's caller name.
        let isPortsName = former.port?.isOpen == true && next.port?.didSetCallerName == true
        if next.cnam != former.cnam, !isPortsName { record.cnam = next.cnam }
        if next.collect != former.collect { record.collect = next.collect }
    }
}

extension NumberRecord {
    /// Gives a number the route, customer and port locks of an earlier version, to undo a port or a release. The
    /// registry's locks stay as they are.
    mutating func restoreService(of former: NumberRecord, hasCustomer: Bool) {
        (routingNumber, arrivalLRN, reachability) = (former.routingNumber, former.portInLRN, former.reachability)
        customer = hasCustomer ? former.customer : nil
        let ownLocks: NumberLocks = [.subscriberPort, .carrierPort]
        locks = former.locks.intersection(ownLocks).union(locks.subtracting(ownLocks))
    }
}
