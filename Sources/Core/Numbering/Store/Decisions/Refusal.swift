/// The reason a command made no change. Each case has a stable `code` and documents its HTTP status.
package enum Refusal: Error, Hashable, Sendable {
    /// The number is already held. HTTP 409.
    case taken(holder: OCN, since: Timestamp)
    /// The number is reserved for another party. HTTP 409.
    case reserved(until: Timestamp)
    /// The number is aging after release. HTTP 409.
    case aging(until: Timestamp)
    /// The number's state does not permit the command. HTTP 409.
    case state(NumberState)
    /// The number is not assigned. HTTP 404.
    case notAssigned
    /// A lock on the number forbids the operation. It names none if the caller may not know of it. HTTP 409.
    case locked(NumberLocks)
    /// The caller does not hold the number. HTTP 403.
    case notHolder
    /// The caller is not authorized to perform the operation. HTTP 403.
    case denied(AuthorizationError)
    /// The record's version differs from the one that the caller expects. Version 0 means that there is no record. HTTP
    /// 412.
    case versionMismatch(current: UInt64)
    /// The number is in a block of another carrier. HTTP 409.
    case blockHeldBy(OCN)
    /// The number's block is being transferred, so its numbers cannot be allocated for now. HTTP 409.
    case blockChanging
    /// No carrier holds the block. HTTP 409.
    case blockNotHeld
    /// The block cannot be donated because too many of its numbers are in use. HTTP 409.
    case contaminated(inUse: Int, limit: Int)
    /// The record has changed too often to list every recent request, so a retry might not be recognized. The change
    /// must specify an expected version. HTTP 429.
    case tooManyChanges(until: Timestamp)
    /// The OCN is not in the table or does not identify a company. HTTP 422.
    case ocnUnknown(OCN)
    /// The OCN is inactive and cannot receive numbers. HTTP 422.
    case ocnInactive(OCN)
    /// The area code of a number outside +1 is closed. A closed +1 area code is reported as a violation of numbering
    /// rule N4 instead. HTTP 422.
    case areaCodeClosed
    /// The numbering plan does not allow the number or code. HTTP 422.
    case rule(RuleViolation)
    /// A value is not valid for its field. HTTP 422.
    case field(FieldError)
    /// The request ID was already used for a different request. HTTP 422.
    case requestIDReused(Operation)
    /// There is no such record. HTTP 404.
    case notFound
    /// The API key or certificate is already revoked. HTTP 409.
    case revoked(since: Timestamp)
    /// The record already exists. HTTP 409.
    case exists
    /// The account is disabled. HTTP 409.
    case disabled
    /// The login name or password is wrong. The refusal does not reveal which of the two is wrong. HTTP 401.
    case wrongCredentials
    /// The password is correct, but the role also requires a passkey. HTTP 403.
    case passkeyNeeded
    /// The password or passkey is correct, but the carrier requires login through its identity provider. HTTP 403.
    case identityProviderNeeded
    /// The one-time code is wrong, already used or expired, or was never issued. The refusal does not reveal which case
    /// applies. HTTP 403.
    case wrongCode
    /// There were too many failed attempts. HTTP 429.
    case lockedOut(until: Timestamp)
    /// There were too many requests of this kind. HTTP 429.
    case rateLimited(until: Timestamp)
    /// A lock forbids porting. HTTP 409.
    case portLocked(NumberLocks)
    /// The number has a pending port. HTTP 409.
    case portPending(since: Timestamp)
    /// The port's state does not allow the requested action, or does not allow the caller to perform it. HTTP 409.
    case portState(PortState)
    /// It is too early for this port action. HTTP 409.
    case portTooEarly(until: Timestamp)
    /// It is too late for this port action. HTTP 409.
    case portTooLate(since: Timestamp)
    /// The number is part of a port order and must be removed from the order first. HTTP 409.
    case portOrdered(Identifier)
    /// The number depends on a port order that has not been read yet. Read the order and run the command again. HTTP
    /// 503.
    case portOrderUnread(Identifier)
    /// The number has a different carrier than the other numbers in its port order. HTTP 409.
    case otherCarrier(OCN)
    /// The PIN is wrong, already used or expired, or was never issued. The refusal does not reveal which case applies.
    /// HTTP 403.
    case wrongPIN(attemptsLeft: Int)
    /// The command depends on whether a deadline has passed, and this node's clock is skewed. Retry on another node.
    /// HTTP 503.
    case clockOff
    /// The record has two conflicting values, and an administrator has yet to pick one. HTTP 409.
    case forked
    /// These members are down, or run the previous release, which could not read the change. HTTP 409.
    case upgradeNeeded(nodes: [UInt16])
    /// The carrier has reached its monthly open pool quota. HTTP 409.
    case poolLimit(Int, until: Timestamp)
    /// Numbers are still assigned to the customer. HTTP 409.
    case hasNumbers
    /// The stored password, code or PIN changed after the submitted value was compared with it, so the comparison must
    /// be repeated. No attempt was counted. HTTP 503.
    case secretReplaced
    /// An API key with an expiration date cannot give a person access to an account, because accounts do not expire.
    /// HTTP 403.
    case keyExpires(at: Timestamp)
    /// The email address already has an account. The refusal does not reveal who the account belongs to. HTTP 409.
    case addressInUse
    /// The invitation code cannot be delivered to the invited user, and the inviter is not allowed to see it. HTTP 403.
    case codeUndeliverable
    /// Only the nodes of this member company send the user a code. HTTP 403.
    case otherCompany(String)
    /// The request needs private data that only the nodes of this member company can read or seal.
    case sealed(company: String)
    /// The change needs a majority of the member companies, and was stored as a proposal. HTTP 409.
    case approvalNeeded(proposal: String)
    /// The membership can't change, for the given reason. HTTP 409.
    case membership(String)
    /// The proposal can no longer be answered. HTTP 409.
    case proposalClosed(ProposalState)

    /// Returns the refusal of a field's value that breaks a rule.
    package static func invalid(_ field: String, _ value: String, _ rule: String) -> Refusal {
        .field(FieldError(field: field, value: value, rule: rule))
    }

    /// A stable, machine-readable name for the reason.
    package var code: String {
        switch self {
        case .taken: "taken"
        case .reserved: "reserved"
        case .aging: "aging"
        case .state: "state"
        case .notAssigned: "not-assigned"
        case .locked: "locked"
        case .notHolder: "not-holder"
        case .denied: "denied"
        case .versionMismatch: "version-mismatch"
        case .blockHeldBy: "block-held"
        case .blockChanging: "block-changing"
        case .blockNotHeld: "block-not-held"
        case .contaminated: "contaminated"
        case .tooManyChanges: "too-many-changes"
        case .ocnUnknown: "ocn-unknown"
        case .ocnInactive: "ocn-inactive"
        case .areaCodeClosed: "area-code-closed"
        case .rule: "rule"
        case .field: "field"
        case .requestIDReused: "request-id-reused"
        case .notFound: "not-found"
        case .revoked: "revoked"
        case .exists: "exists"
        case .disabled: "disabled"
        case .wrongCredentials: "wrong-credentials"
        case .passkeyNeeded: "passkey-needed"
        case .identityProviderNeeded: "identity-provider-needed"
        case .wrongCode: "wrong-code"
        case .lockedOut: "locked-out"
        case .rateLimited: "rate-limited"
        case .portLocked: "port-lock"
        case .portPending: "port-pending"
        case .portState: "port-state"
        case .portTooEarly: "port-too-early"
        case .portTooLate: "port-too-late"
        case .portOrdered: "port-ordered"
        case .portOrderUnread: "port-order-unread"
        case .otherCarrier: "other-carrier"
        case .wrongPIN: "wrong-pin"
        case .clockOff: "clock-off"
        case .forked: "forked"
        case .upgradeNeeded: "upgrade-needed"
        case .poolLimit: "pool-limit"
        case .hasNumbers: "has-numbers"
        case .secretReplaced: "secret-replaced"
        case .keyExpires: "key-expires"
        case .addressInUse: "address-in-use"
        case .codeUndeliverable: "code-undeliverable"
        case .otherCompany, .sealed: "other-company"
        case .approvalNeeded: "approval-needed"
        case .membership: "membership"
        case .proposalClosed: "proposal-closed"
        }
    }
}
