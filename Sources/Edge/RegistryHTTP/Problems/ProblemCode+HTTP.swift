import HTTPTypes
import RegistryContract

extension ProblemCode {
    public var status: HTTPResponse.Status {
        switch self {
        case .malformedJSON, .malformedCSV, .malformedHeader, .malformedBody: .badRequest
        case .unauthorised, .wrongCredentials: .unauthorized
        case .forbidden, .notHolder, .passkeyNeeded, .identityProviderNeeded, .wrongCode, .wrongPIN: .forbidden
        case .lockedOut, .rateLimited: .tooManyRequests
        case .noSuchResource, .notAssigned: .notFound
        case .methodNotAllowed: .methodNotAllowed
        case .taken, .reserved, .aging, .state, .locked, .blockHeld, .blockChanging, .blockNotHeld, .contaminated,
            .revoked, .exists, .disabled, .hasNumbers, .poolLimit, .portLock, .portPending, .portState, .portTooEarly,
            .portTooLate, .portOrdered, .otherCarrier, .membership, .approvalNeeded, .proposalClosed, .forked,
            .upgradeNeeded:
            .conflict
        case .tooManyChanges: .tooManyRequests
        case .versionMismatch: .preconditionFailed
        case .bodyTooLarge: .contentTooLarge
        case .unsupportedMediaType: .unsupportedMediaType
        case .unknownField, .field, .number, .orderTooLarge, .ocnUnknown, .ocnInactive, .areaCodeClosed, .rule,
            .requestIDReused:
            .unprocessableContent
        case .noQuorum, .overloaded, .diskFull, .clockOff, .noStorage, .stopping, .notReady, .unknownOutcome:
            .serviceUnavailable
        case .unreadable, .internal: .internalServerError
        }
    }

    /// A short summary that is the same for every occurrence. The title does not end with a period.
    public var title: String {
        switch self {
        case .malformedJSON: "The request body is not valid JSON"
        case .malformedCSV: "The request body is not valid CSV"
        case .malformedHeader: "A request header is invalid"
        case .malformedBody: "The request body is incomplete"
        case .bodyTooLarge: "The request body is too large"
        case .unsupportedMediaType: "The media type is not supported"
        case .methodNotAllowed: "The method is not allowed"
        case .noSuchResource: "Not found"
        case .unknownField: "Unknown field"
        case .field: "A field has an invalid value"
        case .number: "The phone number is invalid"
        case .orderTooLarge: "The order has too many numbers"
        case .unauthorised: "A valid API key or session is required"
        case .wrongCredentials: "Incorrect login or password"
        case .passkeyNeeded: "This role requires a passkey"
        case .identityProviderNeeded: "Your company requires single sign-on"
        case .wrongCode: "The code is not valid"
        case .wrongPIN: "The PIN is not valid"
        case .portLock: "A lock prevents porting"
        case .portPending: "The number has a pending port"
        case .portState: "The port's state does not allow this"
        case .portTooEarly: "It is too early for this action"
        case .portTooLate: "It is too late for this action"
        case .portOrdered: "The number is part of a port order"
        case .otherCarrier: "The number belongs to a different carrier"
        case .lockedOut: "Too many failed attempts"
        case .rateLimited: "Too many requests"
        case .forbidden: "Permission denied"
        case .notHolder: "You do not hold this number"
        case .taken: "The number is taken"
        case .reserved: "The number is reserved"
        case .aging: "The number is aging"
        case .state: "The number's state does not allow this"
        case .notAssigned: "The number is not assigned"
        case .locked: "The number is locked"
        case .versionMismatch: "The record has changed"
        case .blockHeld: "The number is in another carrier's block"
        case .blockChanging: "The block is being transferred"
        case .blockNotHeld: "The block has no holder"
        case .contaminated: "Too many of the block's numbers are in use"
        case .tooManyChanges: "The record has changed too often"
        case .ocnUnknown: "The OCN is unknown"
        case .ocnInactive: "The OCN is inactive"
        case .areaCodeClosed: "The area code is closed"
        case .rule: "The numbering plan does not allow this"
        case .requestIDReused: "The idempotency key was used for another request"
        case .revoked: "Already revoked"
        case .exists: "The record already exists"
        case .disabled: "The account is disabled"
        case .poolLimit: "The carrier has reached its open pool limit"
        case .hasNumbers: "The customer still has numbers"
        case .membership: "The membership change is not possible"
        case .approvalNeeded: "The change needs approval"
        case .proposalClosed: "The proposal is closed"
        case .forked: "The record has two conflicting values"
        case .upgradeNeeded: "A node must be upgraded first"
        case .noQuorum: "Too few nodes are reachable"
        case .overloaded: "The node is overloaded"
        case .diskFull: "The node's disk is nearly full"
        case .clockOff: "The node's clock is skewed"
        case .noStorage: "Too few nodes can store changes"
        case .stopping: "The node is shutting down"
        case .notReady: "The node is not ready"
        case .unknownOutcome: "The outcome is unknown"
        case .unreadable: "This node cannot read the record"
        case .internal: "Internal error"
        }
    }
}
