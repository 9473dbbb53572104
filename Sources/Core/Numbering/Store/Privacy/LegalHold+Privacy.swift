// A legal hold must not warn the people whose data it preserves. An update lock is a hold too, but it stays public
// because it explains why their changes are refused.

extension NumberRecord {
    /// Whether a caller may know of a legal hold: only the number's carrier, system administrators and auditors.
    package func showsHold(to caller: Caller?) -> Bool {
        FieldAccess.restricted.admits(caller, with: stake(of: caller))
    }

    /// Returns the locks that a caller may see.
    package func locks(shownTo caller: Caller?) -> NumberLocks {
        locks.contains(.legalHold) && !showsHold(to: caller) ? locks.subtracting(.legalHold) : locks
    }

    /// The record as it would be without a legal hold. It is only for output and must never be stored.
    package var withoutHold: NumberRecord {
        var record: NumberRecord = self
        record.locks.remove(.legalHold)
        return record
    }
}

extension Provenance {
    /// The provenance for a reader who may not know of a legal hold.
    ///
    /// A lock that changes nothing visible would give a hold away, so every lock of an administrator reads as an update.
    package var concealingHold: Provenance {
        guard role == .systemAdministrator else { return self }
        var shown: Provenance = self
        if operation == .lockNumber || operation == .unlockNumber { shown.operation = .updateNumber }
        if source == LegalHold.liftMark || source == Self.holdOverrideMark { shown.source = nil }
        return shown
    }
}
