/// A promise of the docs that must hold whatever happened to a number before.
enum Invariant: String {
    case referencesResolve = "Every reference resolves"
    case mergedCarrierHoldsNothing = "A merged-away carrier holds nothing"
    case mergersExclude = "Mergers that share a carrier run one after the other"
    case ordersAgree = "An order agrees with its numbers"
    case removedStaysRemoved = "A removed contact or credential never works again"
    case changesLast = "A change is not undone by somebody else's action"
    case routingApplies = "A number gets its port's routing when it moves"
    case reversalRestores = "A reversal returns a number as it was"

    case keptData = "The current tenure and anything under hold are never erased"
    case erasureIsComplete = "An erasure leaves nothing of former tenures, or says that it did"
    case privateTenures = "Nobody reads another tenure's personal data"
    case ownersHaveAccess = "An owner sees the number and its history since it became theirs"
    case partiesAreNotified = "Every party is notified, and no former owner is"
    case webhooksReport = "Webhooks report a merger as a release and an allocation"
    case policyApplies = "Ports and reversals follow the policy and their intervals"
    case rightsCanBeUsed = "A request succeeds unless the docs name an obstacle"
    case retriesRepeat = "A retry gets the original response"
    case nothingPending = "No work is left pending"
    case noServerError = "No request fails with an internal error"

    /// Whether a breach leaves the records wrong. A sequence ends there, because anything could follow from it.
    var guardsRecords: Bool {
        switch self {
        case .ordersAgree, .erasureIsComplete, .privateTenures, .ownersHaveAccess, .partiesAreNotified, .webhooksReport,
            .rightsCanBeUsed, .retriesRepeat, .nothingPending, .noServerError:
            false
        default: true
        }
    }
}

/// One way in which an invariant was broken.
struct Breach: Hashable, CustomStringConvertible {
    let invariant: Invariant
    /// Has no IDs or values, so that it is the same in every sequence.
    let detail: String

    var description: String { "\(invariant.rawValue), but \(detail)." }
}
