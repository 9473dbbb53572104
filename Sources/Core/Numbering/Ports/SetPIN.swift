/// Stores a porting PIN in a number's record, replacing any earlier one.
///
/// The PIN is generated or validated, and hashed, before the command runs. See rules K1 to K3 of
/// `docs/reference/PORT-RULES.md`.
package struct SetPIN: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    package var kind: PortingPIN.Kind
    /// The PIN's slow salted hash.
    package var hash: [UInt8]
    package var policy: PortingPolicy
    /// The customer whose numbers share the PIN, or `nil` if the PIN is for this number only.
    package var customer: CustomerID?

    package init(
        context: CommandContext,
        number: TelephoneNumber,
        kind: PortingPIN.Kind,
        hash: [UInt8],
        policy: PortingPolicy,
        customer: CustomerID? = nil
    ) {
        self.context = context
        self.number = number
        self.kind = kind
        self.hash = hash
        self.policy = policy
        self.customer = customer
    }

    private var operation: Operation { customer == nil ? .setPIN : .setCustomerPIN }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        // The request digest omits the PIN's hash, because a new PIN is generated each time a client retries.
        var digest = context.digest(of: operation)
        digest.combine(kind.rawValue)
        return context.decideOnce(operation, digest, in: current, version: version) { () throws(Refusal) in
            var record = try context.portable(current, for: operation)
            try check(record)
            try context.refuseMismatch(with: version, of: record)
            let time = context.time(after: record)
            if record.pin?.isUsable(at: time) ?? false { record.portProtection.pinChangedAt = time }
            // A customer's user acts as the subscriber, so a recent reset of that user's password also triggers the
            // hold period for ports.
            if context.caller.role == .customer, let resetAt = context.caller.credential.passwordResetAt {
                record.portProtection.pinChangedAt = max(resetAt, record.portProtection.pinChangedAt ?? .epoch)
            }
            record.pin = PortingPIN(
                hash: hash,
                kind: kind,
                setAt: time,
                expiresAt: time.adding(days: policy.pinDays)
            )
            return .write(record)
        }
    }

    private func check(_ record: NumberRecord) throws(Refusal) {
        try context.authorize(operation, number, ocn: record.ocn, customer: record.customer)
        if let customer, record.customer != customer {
            throw .notHolder
        }
        let state = record.effectiveState(at: context.now)
        guard NumberRecord.portableStates.contains(state) else {
            throw state == .aging ? .aging(until: record.stateUntil ?? .latest) : .state(state)
        }
        let locks = record.locks.intersection(NumberRecord.portLocks)
        guard locks.isEmpty else {
            throw .portLocked(locks)
        }
        if let port = record.port, port.isOpen {
            throw .portPending(since: port.requestedAt)
        }
        if kind == .chosen, !policy.allowsChosenPINs {
            throw .invalid("mode", "set", "must be 'generate'; users cannot choose their own PINs")
        }
    }
}

/// Removes the port-out PIN from a number.
package struct ClearPIN: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber

    package init(context: CommandContext, number: TelephoneNumber) {
        self.context = context
        self.number = number
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = context.digest(of: .clearPIN)
        return context.decideOnce(.clearPIN, digest, in: current, version: version) { () throws(Refusal) in
            var record = try context.portable(current, for: .clearPIN)
            try context.authorize(.clearPIN, number, ocn: record.ocn, customer: record.customer)
            try context.refuseMismatch(with: version, of: record)
            guard let pin = record.pin else {
                return .repeated(record)
            }
            let time = context.time(after: record)
            if pin.isUsable(at: time) { record.portProtection.pinChangedAt = time }
            record.pin = nil
            return .write(record)
        }
    }
}
