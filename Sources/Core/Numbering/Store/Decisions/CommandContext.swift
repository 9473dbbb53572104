/// The context of every command: the caller, request ID, time and node.
package struct CommandContext: Hashable, Sendable {
    package var requestID: RequestID
    package var caller: Caller
    /// The current time on the proposing node.
    package var now: Timestamp
    /// The proposing node.
    package var node: UInt16
    /// The version that the caller expects (HTTP `If-Match`): 0 for no record, or `nil` for any version.
    package var expectedVersion: UInt64?
    package var blinding: DigestBlinding?
    package var job: JobMark?

    package init(
        requestID: RequestID,
        caller: Caller,
        now: Timestamp,
        node: UInt16,
        expectedVersion: UInt64? = nil
    ) {
        self.requestID = requestID
        self.caller = caller
        self.now = now
        self.node = node
        self.expectedVersion = expectedVersion
    }

    /// Creates a request digest that initially covers the operation and the identity of the caller.
    func digest(of operation: Operation, on number: TelephoneNumber? = nil) -> RequestDigest {
        var digest = RequestDigest()
        digest.number = number
        digest.combine(operation.rawValue)
        digest.combine(caller.principal)
        return digest
    }

    /// The party that the request ID belongs to.
    package var requester: Requester { Requester(caller) }

    /// Returns the decision for an idempotent retry, or `nil` if the request ID is not among this requester's recent
    /// requests in the record.
    ///
    /// If a record has changed too often to list every recent request, its busiest requester must specify an
    /// expected version. Requiring a version ensures that a retry of a request that is no longer listed fails instead
    /// of being applied twice.
    ///
    /// `right` is the permission that the caller needs, if it differs from the recorded operation.
    func replay<Record: RegistryRecord>(
        of operation: Operation,
        permittedAs right: Operation? = nil,
        digest: RequestDigest,
        in current: Record?
    ) -> Decision<Record>? {
        guard let current else {
            return nil
        }
        guard let entry = current.requests.entry(for: requestID, of: requester) else {
            guard expectedVersion == nil, let end = current.requests.crowdedUntil(now, at: node),
                current.requests.mayHaveForgotten(requester)
            else {
                return nil
            }
            return .refuse(.tooManyChanges(until: end))
        }
        if let denial = denialOfReplay(of: right ?? operation) {
            return .refuse(denial)
        }
        guard entry.operation == operation, matches(entry.request, digest) else {
            return .refuse(.requestIDReused(entry.operation))
        }
        return .repeated(current, firstVersion: entry.version)
    }

    /// Checks that the caller's role and scopes permit a retried request. The caller may have fewer permissions now
    /// than when the request was first sent.
    ///
    /// Ownership of the record is not checked. The requester had access to the record when the request first ran, and
    /// the request itself may have ended that access.
    func denialOfReplay(of operation: Operation) -> Refusal? {
        guard caller.hasScope(operation) else {
            return .denied(.outsideScopes(operation))
        }
        let isDenied = AuthorizationTable.permission(for: operation, role: caller.role) == .denied
        return isDenied ? .denied(.roleNotPermitted(caller.role, operation)) : nil
    }

    /// Returns a refusal if the record has changed since the version that the caller expects, and `nil` otherwise.
    ///
    /// For number, account and OCN records, which count password or PIN attempts, pass the record's provenance as
    /// `current` so that versions that only record an attempt are ignored.
    package func mismatch(with version: UInt64, of current: Provenance? = nil) -> Refusal? {
        guard let expectedVersion,
            expectedVersion > version || version - expectedVersion > current?.trailingAttempts ?? 0
        else {
            return nil
        }
        return .versionMismatch(current: version)
    }

    /// Returns a refusal if the authorization table does not permit the operation, and `nil` otherwise.
    func denial(of operation: Operation, resource: AuthorizationTable.Resource) -> Refusal? {
        do throws(AuthorizationError) {
            try AuthorizationTable.authorize(operation, caller: caller, resource: resource)
            return nil
        } catch {
            return .denied(error)
        }
    }

    /// Throws unless the authorization table permits the operation.
    func require(_ operation: Operation, on resource: AuthorizationTable.Resource) throws(Refusal) {
        try refuse(denial(of: operation, resource: resource))
    }

    /// Returns the timestamp to use for the next version of `record`.
    func time(after record: some RegistryRecord) -> Timestamp {
        max(now, record.updatedAt)
    }

    /// Returns the audit data for the version that follows `previous`.
    ///
    /// The timestamp is never earlier than the previous version's, even if this node's clock is behind the previous
    /// writer's. Set `isAttempt` if the version only records an attempt, such as a wrong password; see
    /// `Provenance.trailingAttempts`.
    func provenance(of operation: Operation, after previous: Provenance?, isAttempt: Bool = false) -> Provenance {
        var provenance = Provenance(
            time: max(now, previous?.time ?? .epoch),
            actor: caller.actor,
            role: caller.role,
            node: node,
            operation: operation,
            requestID: requestID
        )
        provenance.job = job
        if isAttempt, let previous { provenance.trailingAttempts = previous.trailingAttempts &+ 1 }
        if let boundary = caller.boundary { provenance.boundary = boundary }
        return provenance
    }

    /// Prepares a record to be the version after `version` by setting its provenance and adding the request to its list
    /// of recent requests.
    func sign(
        _ record: inout some RegistryRecord,
        operation: Operation,
        digest: RequestDigest,
        version: UInt64,
        previous: Provenance?,
        isAttempt: Bool = false
    ) {
        record.provenance = provenance(of: operation, after: previous, isAttempt: isAttempt)
        record.requests.append(
            RequestRing.Entry(
                request: RequestMark(id: requestID, digest: blinded(digest).value, requester: requester),
                operation: operation,
                version: version + 1,
                time: now,
                node: node,
                isAttempt: isAttempt
            )
        )
    }
}
