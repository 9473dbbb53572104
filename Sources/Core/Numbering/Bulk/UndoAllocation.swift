/// Takes back an allocation or reservation of a job that has failed, and leaves the number as it was before.
///
/// The number was never handed out, so it doesn't age, and the caller needs no right to release numbers. A number that
/// somebody has changed since is in use, and stays.
package struct UndoAllocation: Sendable {
    /// The version before the allocation, or `nil` if there is none.
    package var former: NumberRecord?
    private let allocation: RequestID
    private let earliest: Timestamp
    private let gusi: Identifier
    private var context: CommandContext

    /// `context` is that of the job. An allocation from before `earliest` stays.
    package init(context: CommandContext, notBefore earliest: Timestamp, gusi: Identifier) {
        (self.context, self.earliest, self.gusi) = (context, earliest, gusi)
        allocation = context.requestID
        // A request ID can identify only one change to a record.
        self.context.requestID = RequestID(allocation.text.prefix(RequestID.maximumLength - 5) + ".undo") ?? allocation
        (self.context.expectedVersion, self.context.caller.scopes) = (nil, nil)
    }

    /// The version in which the job allocated a number, if the record remembers it.
    package func allocatedVersion(of record: NumberRecord) -> UInt64? {
        record.requests.entry(for: allocation, of: context.requester)?.version
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = context.digest(of: .releaseNumber)
        return context.decideOnce(.releaseNumber, digest, permittedAs: .allocateNumber, in: current, version: version) {
            () throws(Refusal) in
            guard let current,
                current.allocatedBy?.has(allocation, of: context.requester) ?? (current.state == .reserved)
            else {
                throw .notAssigned
            }
            guard let allocated = allocatedVersion(of: current),
                allocated + current.provenance.trailingAttempts == version,
                current.createdAt >= earliest
            else { throw .state(current.state) }

            return .write(current.unallocated(to: former, gusi: gusi, at: context.now))
        }
    }
}

extension NumberRecord {
    /// This number as it was before its allocation: available without aging, or still reserved.
    func unallocated(to former: NumberRecord?, gusi: Identifier, at now: Timestamp) -> NumberRecord {
        if var record = former, record.effectiveState(at: now) == .reserved {
            (record.gusi, record.requests) = (gusi, requests)
            return record
        }
        var record: NumberRecord = emptied(id: id, gusi: gusi, state: .available, ocn: nil, at: createdAt)
        // Otherwise, the number would count as ported when another carrier allocates it.
        record.originalOCN = former?.originalOCN
        return record
    }
}
