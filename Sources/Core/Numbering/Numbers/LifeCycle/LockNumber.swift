/// Sets locks on a number.
///
/// Each lock belongs to one party: the subscriber, the carrier or the registry. Only the owning party or a system
/// administrator can set or remove the lock, so an attacker who deceives the carrier cannot remove the subscriber's
/// lock, and vice versa. See rule T3 of `docs/reference/PORT-RULES.md`.
package struct LockNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    /// The locks to set, at least one.
    package var locks: NumberLocks

    package init(context: CommandContext, number: TelephoneNumber, locks: NumberLocks) {
        self.context = context
        self.number = number
        self.locks = locks
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        guard let current, current.isVacant, !locks.isEmpty, locks.isSubset(of: .holds),
            context.caller.role == .systemAdministrator
        else {
            return context.decideLock(.lockNumber, locks, current: current, version: version) { $0.union(locks) }
        }
        return context.decideHold(.lockNumber, locks, current: current, version: version) { $0.union(locks) }
    }
}

/// Removes locks from a number. The permissions are the same as for `LockNumber`.
package struct UnlockNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    /// The locks to remove, at least one.
    package var locks: NumberLocks
    /// Whether the number's history shows a hold that began as an update lock. A system administrator can lift that in any
    /// state, and by either name.
    package var isOnHold = false

    package init(context: CommandContext, number: TelephoneNumber, locks: NumberLocks) {
        self.context = context
        self.number = number
        self.locks = locks
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let meansHold = isOnHold && locks.contains(.registryUpdate) && current?.locks.contains(.registryUpdate) == false
        let lifted = meansHold ? locks.union(.legalHold) : locks
        guard let current, context.caller.role == .systemAdministrator, !locks.isDisjoint(with: .holds),
            current.isOnHold ? current.isVacant : isOnHold
        else {
            return context.decideLock(.unlockNumber, locks, current: current, version: version) {
                $0.subtracting(lifted)
            }
        }
        return context.decideHold(.unlockNumber, locks, current: current, version: version) { $0.subtracting(lifted) }
    }
}

extension NumberRecord {
    /// Whether the number is available, reserved or aging, in which states it takes no other lock than a hold.
    fileprivate var isVacant: Bool { state == .available || stateUntil != nil }
}

extension CommandContext {
    /// Applies the side effects of a port lock, which are to clear the PIN and cancel any pending port.
    private func protect(_ record: inout NumberRecord, _ locks: NumberLocks) {
        record.pin = nil
        let stopper: PortParty =
            locks.contains(.registryPort) ? .registry : locks.contains(.subscriberPort) ? .subscriber : party(.losing)
        record.cancelPort(at: max(now, record.updatedAt), by: stopper)
    }

    fileprivate func digest(of operation: Operation, _ locks: NumberLocks) -> RequestDigest {
        var digest = digest(of: operation)
        digest.combine("\(locks.rawValue)")
        return digest
    }

    /// Places or lifts a legal hold, whatever the number's state.
    fileprivate func decideHold(
        _ operation: Operation,
        _ locks: NumberLocks,
        current: NumberRecord,
        version: UInt64,
        change: (NumberLocks) -> NumberLocks
    ) -> Decision<NumberRecord> {
        let digest = digest(of: operation, locks)
        if let answer = replay(of: operation, digest: digest, in: current) { return answer }
        if let refusal = denial(of: operation, resource: current.resource)
            ?? mismatch(with: version, of: current.provenance)
        {
            return .refuse(refusal)
        }
        var record = current.settled(at: now)
        record.locks = change(record.locks)
        sign(&record, operation: operation, digest: digest, version: version, previous: current.provenance)
        if operation == .unlockNumber { record.provenance.source = LegalHold.liftMark }
        return .write(record)
    }

    fileprivate func decideLock(
        _ operation: Operation,
        _ locks: NumberLocks,
        current: NumberRecord?,
        version: UInt64,
        change: (NumberLocks) -> NumberLocks
    ) -> Decision<NumberRecord> {
        // The number's state would otherwise be given as the reason.
        if locks.contains(.legalHold), caller.role != .systemAdministrator {
            return .refuse(.denied(.otherLock(.legalHold)))
        }
        let digest = digest(of: operation, locks)
        return decide(operation, digest: digest, current: current, version: version) { (current, _) throws(Refusal) in
            guard !locks.isEmpty else {
                throw .invalid("locks", "", "must name at least one lock")
            }
            let foreign = locks.subtracting(.settable(by: caller.role))
            guard foreign.isEmpty else {
                throw .denied(.otherLock(foreign))
            }
            var record = current
            record.locks = change(current.locks)
            // Up to 0.6.0, a carrier's lock left a port pending. Repeating the lock stops it.
            let added =
                current.portState.isOpen ? record.locks.intersection(locks) : record.locks.subtracting(current.locks)
            if !added.isDisjoint(with: NumberRecord.portLocks) { protect(&record, added) }
            guard record != current else { return nil }
            return record
        }
    }
}
