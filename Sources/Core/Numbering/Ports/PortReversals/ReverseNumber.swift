/// Returns a number to the losing carrier of a port, as it was before the port except for its credentials.
///
/// Nodes run this command for each number of an approved reversal, and only the first run has an effect. The command is
/// not added to the record's list of recent requests.
package struct ReverseNumber: Sendable {
    package var context: CommandContext
    package var port: CompletedPort
    /// The OCN table's record of the carrier that the number returns to, or `nil` if the losing carrier has none.
    package var losingRecord: OCNRecord?
    /// What the number's owner gets back (`Tenures.restorable`), as the losing carrier held it, with the erasures up to
    /// version `seen` applied.
    package var former: NumberRecord
    /// The number's version when `former` was read. An erasure is a new version, so requiring this version ensures that
    /// erased data never comes back.
    package var seen: UInt64
    /// Whether the customer that `former` names still exists.
    package var hasCustomer: Bool
    /// The number's latest port according to its history (`Tenures.lastPort`).
    package var lastPort: NumberPort?

    package init(
        context: CommandContext,
        port: CompletedPort,
        losingRecord: OCNRecord?,
        former: NumberRecord,
        seen: UInt64,
        hasCustomer: Bool
    ) {
        self.context = context
        self.port = port
        self.losingRecord = losingRecord
        self.former = former
        self.seen = seen
        self.hasCustomer = hasCustomer
    }

    /// Decides the outcome from the number's current record and version.
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        guard let current = current?.settled(at: context.now).recalling(lastPort) else { return .refuse(.notAssigned) }
        if current.isBack(from: port) { return .repeated(current) }
        if let obstacle = current.obstacle(toReversing: port, losingRecord, at: context.now) {
            return .refuse(obstacle)
        }
        guard version == seen else { return .refuse(.versionMismatch(current: version)) }
        var record = restored(current)
        record.provenance = context.provenance(of: .reversePort, after: current.provenance)
        return .write(record)
    }

    private func restored(_ current: NumberRecord) -> NumberRecord {
        var record = former
        record.ocn = losingRecord?.ocn ?? port.losing
        // A number that was released or unregistered is in service now, and must not expire.
        record.enterService()
        // The PIN, password and sessions may be known to the number's owner in the meantime, and the port put the
        // certificate on the revocation list.
        let contacts = record.contacts
        record.sessionGeneration = current.sessionGeneration
        record.portProtection = current.portProtection
        record.undergo(.subscriberChange)
        record.certificate = nil
        record.contacts = contacts
        (record.contacts.claim, record.contacts.former) = (nil, nil)
        record.locks = current.locks
        record.restoreService(of: former, hasCustomer: hasCustomer)
        // As in a port, the number keeps this LRN if its carrier's default is cleared at the same time.
        record.arrivalLRN = record.arrivalLRN ?? losingRecord?.routing.routingNumber(for: record.number)
        record.port = current.port
        record.port?.move(to: .cancelled, at: context.time(after: current), by: .registry)
        record.gainingRoutingNumber = nil
        record.requests = current.requests
        return record
    }
}

extension NumberRecord {
    /// Whether the record shows no port that is pending or has taken place. A failed port may have replaced one.
    package var mayHideLastPort: Bool { port?.isOpen != true && CompletedPort(port) == nil }

    /// Returns the record with `lastPort` in place of a later port that failed.
    package func recalling(_ lastPort: NumberPort?) -> NumberRecord {
        var record = self
        if mayHideLastPort, let lastPort { record.port = lastPort }
        return record
    }

    /// Whether the number's latest port is `port`, and was reversed.
    package func isBack(from port: CompletedPort) -> Bool {
        self.port?.isReversed == true && CompletedPort(self.port) == port
    }

    /// Returns the reason that the number cannot go back to the losing carrier of `port` now.
    ///
    /// The gaining carrier's own lock is no obstacle, because that carrier has agreed or was overruled.
    package func obstacle(toReversing port: CompletedPort, _ losingRecord: OCNRecord?, at now: Timestamp) -> Refusal? {
        var record = settled(at: now)
        if record.state == .aging || record.isAvailable(at: now) { return .notAssigned }
        if let later = record.port, later.isOpen { return .portPending(since: later.requestedAt) }
        guard record.portState == .completed, CompletedPort(record.port) == port else {
            return .portState(record.portState)
        }
        // A merger has moved the number since.
        if let ocn = record.ocn, ocn != port.gaining { return .taken(holder: ocn, since: record.updatedAt) }
        record.locks.remove(.carrierPort)
        return record.obstaclesToPorting(to: losingRecord?.ocn ?? port.losing, losingRecord, at: now).first
    }
}
