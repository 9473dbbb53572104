/// What every command carries: who asks, by which request, when and where.
public struct CommandContext: Hashable, Sendable {
    public var requestID: RequestID
    public var caller: Caller
    /// By what the proposing node takes the time.
    public var now: Timestamp
    /// The proposing node.
    public var node: UInt16
    /// The version the caller saw (HTTP `If-Match`); 0 for "no record", `nil` when any will do.
    public var expectedVersion: UInt64?

    public init(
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

    /// Begins the digest of a request: the operation, and on whose behalf it is asked.
    func digest(of operation: Operation) -> RequestDigest {
        var digest = RequestDigest()
        digest.combine(operation.rawValue)
        digest.combine(caller.principal)
        return digest
    }

    /// The owner of the request id.
    public var requester: Requester { Requester(caller) }

    /// The answer when the record remembers the requester's use of this request id; `nil` when the request is new to it.
    ///
    /// A record that changed too often to remember everything takes a change of a named version only: should that be a
    /// repetition of a forgotten request, the version is not the present one any more.
    ///
    /// `right`: What the caller must be permitted, where that differs from the recorded operation.
    func repetition<Record: RegistryRecord>(
        of operation: Operation,
        permittedAs right: Operation? = nil,
        digest: RequestDigest,
        in current: Record?
    ) -> Decision<Record>? {
        guard let current else {
            return nil
        }
        guard let entry = current.requests.entry(for: requestID, of: requester) else {
            guard expectedVersion == nil, let end = current.requests.crowdedUntil(now, at: node) else {
                return nil
            }
            return .refuse(.tooManyChanges(until: end))
        }
        if let denial = denialOfReplay(of: right ?? operation) {
            return .refuse(denial)
        }
        guard entry.operation == operation, entry.request.digest == digest.value else {
            return .refuse(.requestIDReused(entry.operation))
        }
        return .repeated(current, firstVersion: entry.version)
    }

    /// Authorizes a replay by the caller's role and scopes, which may be narrower than those of the first sender.
    ///
    /// The record is not consulted. The requester had the right to it then, and the request itself may have ended that right.
    func denialOfReplay(of operation: Operation) -> Refusal? {
        guard caller.hasScope(operation) else {
            return .denied(.outsideScopes(operation))
        }
        let isDenied = AuthorisationTable.permission(for: operation, role: caller.role) == .denied
        return isDenied ? .denied(.roleNotPermitted(caller.role, operation)) : nil
    }

    /// The refusal when the record was changed since the version that the caller saw; `nil` when it does not matter.
    ///
    /// `current`: The record, if it is of a kind that counts attempts: a number, an account or an OCN.
    public func mismatch(with version: UInt64, of current: Provenance? = nil) -> Refusal? {
        guard let expectedVersion,
            expectedVersion > version || version - expectedVersion > current?.trailingAttempts ?? 0
        else {
            return nil
        }
        return .versionMismatch(current: version)
    }

    /// The refusal when the table does not permit the operation; `nil` when it does.
    func denial(of operation: Operation, resource: AuthorisationTable.Resource) -> Refusal? {
        do throws(AuthorisationError) {
            try AuthorisationTable.authorise(operation, caller: caller, resource: resource)
            return nil
        } catch {
            return .denied(error)
        }
    }

    /// The audit data of the version that follows `previous`.
    ///
    /// Time never goes back, even when this node's clock is behind that of the node that wrote before.
    ///
    /// `isAttempt`: Whether the version only counts an attempt; see `Provenance.trailingAttempts`.
    func provenance(of operation: Operation, after previous: Provenance?, isAttempt: Bool = false) -> Provenance {
        var provenance = Provenance(
            time: max(now, previous?.time ?? .epoch),
            actor: caller.actor,
            role: caller.role,
            node: node,
            operation: operation,
            requestID: requestID
        )
        if isAttempt, let previous { provenance.trailingAttempts = previous.trailingAttempts &+ 1 }
        return provenance
    }

    /// Signs a record as the version after `version`, and remembers the request in it.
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
                request: RequestMark(id: requestID, digest: digest.value, requester: requester),
                operation: operation,
                version: version + 1,
                time: now,
                node: node,
                isAttempt: isAttempt
            )
        )
    }
}
