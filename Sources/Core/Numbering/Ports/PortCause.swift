/// The only permitted reasons for a losing carrier to reject or dispute a port, or for the registry to stop it.
///
/// Source: 47 CFR 52.36 for the fields that can be validated; NPAC cause codes 50 to 54 (NANC 375) for conflicts.
@nonexhaustive(warn)
public enum PortCause: String, CaseIterable, Sendable {
    /// The losing carrier no longer serves the number (47 CFR 52.36(b)).
    case numberNotServed = "number-not-served"
    /// The account number does not match the number's account (47 CFR 52.36(b)).
    case accountNumberMismatch = "account-number-mismatch"
    /// The ZIP code does not match the account (47 CFR 52.36(b)).
    case postalCodeMismatch = "postal-code-mismatch"
    /// The account has a passcode, and the passcode in the request does not match it (47 CFR 52.36(b)).
    case passcodeMismatch = "passcode-mismatch"
    /// The subscriber says that they did not authorize the port (47 CFR 52.37(b)).
    case notAuthorised = "not-authorised"
    /// The losing carrier never received the port request (NPAC cause code 50).
    case requestNotReceived = "request-not-received"
    /// The losing carrier has not confirmed the port yet (NPAC cause code 51).
    case notConfirmed = "not-confirmed"
    /// The due date differs from the date that the carriers agreed on (NPAC cause code 52).
    case dueDateMismatch = "due-date-mismatch"
    /// The losing carrier disputes the port for another reason (NPAC cause code 54).
    case general
    /// The gaining carrier was deactivated while the port was pending. Only nodes set this cause (`StopPort`).
    case gainingCarrierInactive = "gaining-carrier-inactive"

    /// Whether the cause is a valid reason to reject a port request.
    package var permitsRejection: Bool {
        switch self {
        case .numberNotServed, .accountNumberMismatch, .postalCodeMismatch, .passcodeMismatch, .notAuthorised: true
        case .requestNotReceived, .notConfirmed, .dueDateMismatch, .general, .gainingCarrierInactive: false
        }
    }

    /// Whether the cause is a valid reason to put a port in conflict.
    package var permitsConflict: Bool {
        switch self {
        case .numberNotServed, .notAuthorised, .requestNotReceived, .notConfirmed, .dueDateMismatch, .general: true
        case .accountNumberMismatch, .postalCodeMismatch, .passcodeMismatch, .gainingCarrierInactive: false
        }
    }

    /// Whether only the losing carrier can resolve the conflict. Source: NANC 375, causes 50 and 51.
    package var isForLosingCarrierToEnd: Bool {
        self == .requestNotReceived || self == .notConfirmed
    }

    /// Explains the cause in pages and notices.
    package var sentence: String {
        switch self {
        case .numberNotServed: "The losing carrier does not serve the number."
        case .accountNumberMismatch: "The account number does not match."
        case .postalCodeMismatch: "The ZIP or postal code does not match."
        case .passcodeMismatch: "The account passcode does not match."
        case .notAuthorised: "The subscriber did not authorize the port."
        case .requestNotReceived: "The losing carrier did not receive the port request."
        case .notConfirmed: "The losing carrier has not confirmed the port yet."
        case .dueDateMismatch: "The due date is not the agreed date."
        case .general: "The losing carrier disputes the port."
        case .gainingCarrierInactive: "The gaining carrier is no longer active."
        }
    }
}
