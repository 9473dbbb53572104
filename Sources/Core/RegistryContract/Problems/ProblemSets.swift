/// Sets of problems that several operations share in the OpenAPI document.
package enum ProblemSets {
    /// The errors of routes that change a number that a carrier holds.
    package static let holder: [ProblemCode] = [
        .number, .rule, .notAssigned, .notHolder, .aging, .state, .locked, .taken, .reserved, .portPending,
    ]

    /// The errors of routes that grant or transfer a block.
    package static let block: [ProblemCode] = [
        .rule, .ocnUnknown, .ocnInactive, .areaCodeClosed, .blockHeld, .blockChanging, .blockNotHeld, .contaminated,
        .state, .taken,
    ]

    /// The errors of routes that manage a subscriber's contacts.
    package static let contact: [ProblemCode] = [
        .number, .rule, .notAssigned, .notHolder, .aging, .state, .locked, .rateLimited,
    ]

    /// The errors of routes that accept a one-time code.
    package static let code: [ProblemCode] = [.wrongCode, .lockedOut, .rateLimited, .disabled]

    /// The errors of unauthenticated routes. The standard errors are not added to those routes automatically, so this
    /// set lists them.
    package static let open: [ProblemCode] = [
        .malformedHeader, .malformedJSON, .malformedBody, .bodyTooLarge, .unsupportedMediaType, .field, .unknownField,
        .noSuchResource, .noQuorum, .overloaded, .diskFull, .clockOff, .noStorage, .stopping, .unknownOutcome,
        .tooManyChanges, .forked,
    ]

    /// The errors of routes that request a port.
    package static let portRequest: [ProblemCode] = [
        .number, .notAssigned, .notHolder, .aging, .state, .portLock, .portPending, .wrongPIN, .lockedOut, .rateLimited,
        .ocnUnknown, .ocnInactive,
    ]
}
