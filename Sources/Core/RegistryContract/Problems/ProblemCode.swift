/// The stable code of every error that the API can return.
@nonexhaustive(warn)
public enum ProblemCode: String, CaseIterable, Sendable {
    // Errors in the request
    case malformedJSON = "malformed-json"
    case malformedCSV = "malformed-csv"
    case malformedHeader = "malformed-header"
    case malformedBody = "malformed-body"
    case bodyTooLarge = "body-too-large"
    case unsupportedMediaType = "unsupported-media-type"
    case methodNotAllowed = "method-not-allowed"
    case noSuchResource = "not-found"
    case unknownField = "unknown-field"
    case field
    case number
    case orderTooLarge = "order-too-large"
    // Errors about the caller's identity, permissions or limits
    case unauthorised
    case forbidden
    case notHolder = "not-holder"
    case wrongCredentials = "wrong-credentials"
    case passkeyNeeded = "passkey-needed"
    case identityProviderNeeded = "identity-provider-needed"
    case wrongCode = "wrong-code"
    case wrongPIN = "wrong-pin"
    case lockedOut = "locked-out"
    case rateLimited = "rate-limited"
    // Errors caused by the state of a record
    case taken
    case reserved
    case aging
    case state
    case notAssigned = "not-assigned"
    case locked
    case versionMismatch = "version-mismatch"
    case blockHeld = "block-held"
    case blockChanging = "block-changing"
    case blockNotHeld = "block-not-held"
    case contaminated
    case tooManyChanges = "too-many-changes"
    case ocnUnknown = "ocn-unknown"
    case ocnInactive = "ocn-inactive"
    case areaCodeClosed = "area-code-closed"
    case rule
    case requestIDReused = "request-id-reused"
    case portLock = "port-lock"
    case portPending = "port-pending"
    case portState = "port-state"
    case portTooEarly = "port-too-early"
    case portTooLate = "port-too-late"
    case portOrdered = "port-ordered"
    case otherCarrier = "other-carrier"
    case revoked
    case exists
    case disabled
    case hasNumbers = "has-numbers"
    case poolLimit = "pool-limit"
    case membership
    case approvalNeeded = "approval-needed"
    case proposalClosed = "proposal-closed"
    case forked
    case upgradeNeeded = "upgrade-needed"
    // Errors caused by the state of the node
    case noQuorum = "no-quorum"
    case overloaded
    case diskFull = "disk-full"
    case clockOff = "clock-off"
    case noStorage = "no-storage"
    case stopping
    case notReady = "not-ready"
    case unknownOutcome = "unknown-outcome"
    case unreadable
    case `internal`
}
