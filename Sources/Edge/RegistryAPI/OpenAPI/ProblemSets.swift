/// Sets of problems that several operations share in the OpenAPI document.
enum ProblemSets {
    /// For writes to a number that a carrier holds.
    static let holder: [ProblemCode] = [
        .number, .rule, .notAssigned, .notHolder, .aging, .state, .locked, .taken, .reserved, .portPending,
    ]

    /// For block grants and transfers.
    static let block: [ProblemCode] = [
        .rule, .ocnUnknown, .ocnInactive, .areaCodeClosed, .blockHeld, .blockChanging, .blockNotHeld, .contaminated,
        .state, .taken,
    ]

    /// For subscriber contacts.
    static let contact: [ProblemCode] = [
        .number, .rule, .notAssigned, .notHolder, .aging, .state, .locked, .rateLimited,
    ]

    /// For routes that accept a one-time code.
    static let code: [ProblemCode] = [.wrongCode, .lockedOut, .rateLimited, .disabled]

    /// For unauthenticated routes, which must list the standard problems themselves.
    static let open: [ProblemCode] = [
        .malformedHeader, .malformedJSON, .malformedBody, .bodyTooLarge, .unsupportedMediaType, .field, .unknownField,
        .noSuchResource, .noQuorum, .overloaded, .diskFull, .clockOff, .noStorage, .stopping, .unknownOutcome,
        .tooManyChanges,
    ]

    /// For port requests.
    static let portRequest: [ProblemCode] = [
        .number, .notAssigned, .notHolder, .aging, .state, .portLock, .portPending, .wrongPIN, .lockedOut, .rateLimited,
        .ocnUnknown, .ocnInactive,
    ]
}
