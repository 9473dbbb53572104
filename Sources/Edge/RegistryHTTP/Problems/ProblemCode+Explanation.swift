import RegistryContract

extension ProblemCode {
    /// What the error means and what to do about it, in one or two sentences.
    ///
    /// This text is the default `detail` of an error response. Both the console and the CLI show the text, so it must
    /// not mention shell commands.
    public var explanation: String {
        switch self {
        case .malformedJSON: "The request body must be a well-formed JSON object. Correct it and send it again."
        case .malformedCSV: "The file could not be read as CSV. Check its header row and quoting, then send it again."
        case .malformedHeader: "A request header has an invalid value. Correct it and send the request again."
        case .malformedBody: "The node did not receive the whole request body. Send the request again."
        case .bodyTooLarge: "The request exceeds the size limit. Split it into smaller requests."
        case .unsupportedMediaType:
            "This endpoint cannot read the request body's format. Check the Content-Type and Content-Encoding headers."
        case .methodNotAllowed:
            "This path does not support the request's HTTP method. The Allow header lists the methods that it supports."
        case .noSuchResource: "There is no such record. Check the ID or name that you entered."
        case .unknownField:
            "The request contains a field or parameter that is not recognized. Check its spelling, or remove it."
        case .field: "A value is missing or does not meet its field's requirements. Correct it and try again."
        case .number: "The text could not be read as a phone number. Enter a full number, such as +12125550123."
        case .orderTooLarge: "The order exceeds the limit on numbers per order. Split it into smaller orders."
        case .unauthorised:
            "The request has no valid API key or session. Log in, or use a key that has not expired or been revoked."
        case .forbidden:
            "Your role or API key does not allow this action. Ask an administrator for access. If the error names a `company`, send the request to one of that company's nodes."
        case .notHolder:
            """
            Only the number's holder or, for a port, the responsible party can do this. Check the number and the \
            account that you are using.
            """
        case .wrongCredentials:
            """
            Check the email address or phone number and the password. After five incorrect passwords in a row, login \
            is temporarily blocked. If several companies share the cluster, log in at one of your own carrier's nodes.
            """
        case .passkeyNeeded: "A password alone is not enough for this role. Log in through a browser with your passkey."
        case .identityProviderNeeded: "Log in through a browser with your company account."
        case .wrongCode: "A code can be used once, and expires after a short time or five attempts. Request a new code."
        case .wrongPIN: "The PIN may be mistyped, already used or expired. The subscriber can request a new one."
        case .lockedOut: "Further attempts are temporarily blocked. Wait before you try again."
        case .rateLimited: "You have reached the rate limit for this kind of request. Wait before you try again."
        case .taken: "A carrier already holds this number. Choose another number, or port this one."
        case .reserved: "The number cannot be allocated until its reservation ends. Choose another number, or wait."
        case .aging:
            """
            The number was released and cannot be reassigned until its aging period ends. Choose another number, or \
            wait.
            """
        case .state:
            "This action is not available in the number's current state. Check the number's state before you try again."
        case .notAssigned: "No carrier holds this number. Check that you entered it correctly."
        case .locked: "A lock on the number prevents this action. The party that set the lock must remove it first."
        case .versionMismatch: "The record was updated after you read it. Read the current version and try again."
        case .blockHeld:
            """
            Another carrier holds the block, and only that carrier can allocate its numbers. Choose a different \
            block or number.
            """
        case .blockChanging: "Numbers cannot be allocated from a block while its holder is changing. Try again shortly."
        case .blockNotHeld:
            "This action requires a block that a carrier holds. Check the block, or have it granted first."
        case .contaminated:
            "Too many of the block's numbers are in use to donate it. Release some, or choose another block."
        case .tooManyChanges:
            """
            The record has had too many recent changes to detect retries safely. Wait, or send If-Match with the \
            version that you want to change.
            """
        case .approvalNeeded:
            """
            Nothing has changed yet. The request was stored as the given `proposal`, and runs when a majority of the member \
            companies has approved it.
            """
        case .proposalClosed: "The proposal has been decided or has expired. To try again, repeat the original request."
        case .forked:
            """
            The record has two conflicting values, because a node lost data. It accepts no changes until a system \
            administrator picks one.
            """
        case .ocnUnknown: "The registry has no carrier with this OCN. Check the OCN, or ask an administrator to add it."
        case .ocnInactive:
            """
            An inactive carrier cannot receive numbers. Use another OCN, or ask an administrator to reactivate this \
            one.
            """
        case .areaCodeClosed: "The area code is not open for new allocations. Choose another area code."
        case .rule: "The number or code violates a rule of the numbering plan. Choose a different one."
        case .requestIDReused:
            "This Idempotency-Key was already used for a different request, so nothing was changed. Send a new key."
        case .portLock: "The number has a port lock. The party that set the lock must remove it first."
        case .portPending:
            "This action is not available while a port is pending. Wait for the port to end, or cancel it."
        case .portState:
            """
            This action is not available to you in the port's current state. Check the port's status before you try \
            again.
            """
        case .portTooEarly: "This step of the port is not available yet. Try again later."
        case .portTooLate: "The deadline for this step of the port has passed. Check the port's current status."
        case .portOrdered:
            "The number's port is managed through its port order. Act on the order instead."
        case .otherCarrier:
            "All numbers in a port order must have the same losing carrier. Place a separate order for each carrier."
        case .revoked:
            "The API key or certificate has been revoked and can no longer be used or changed. Use a new one."
        case .exists: "A matching record already exists. Use or update that record instead of creating another."
        case .disabled: "A disabled account cannot be used. Ask an administrator to enable it."
        case .hasNumbers: "Reassign, unlink or release the customer's numbers first."
        case .poolLimit:
            "The carrier has allocated its monthly limit of numbers from the open pool. Request a block, or wait."
        case .membership:
            "The change conflicts with the cluster's current membership. Review the members before you retry."
        case .upgradeNeeded:
            "A node is down, or runs an older release that can't read this change. Start, upgrade or remove it, then try again."
        case .noQuorum: "This node cannot reach a quorum, so nothing was written. Retry on another node."
        case .overloaded: "Nothing was written. Retry on this node or another one."
        case .diskFull: "Nothing was written. Retry on another node."
        case .clockOff:
            """
            This node cannot process expirations until its clock is corrected, so nothing was written. Retry on \
            another node.
            """
        case .noStorage:
            "Too many nodes have full or unresponsive disks, so nothing was written. Reads still work. Retry later."
        case .stopping: "Nothing was written. Retry on another node."
        case .notReady: "This node cannot serve the request yet. Retry on another node."
        case .unknownOutcome: "The request may have taken effect. Retry it on any node with the same Idempotency-Key."
        case .unreadable:
            """
            The record may have been written by a newer version of e164. Try another node, or ask the operator to \
            upgrade this one.
            """
        case .internal:
            "The node encountered an unexpected error. Try again, and contact the node's operator if it persists."
        }
    }
}
