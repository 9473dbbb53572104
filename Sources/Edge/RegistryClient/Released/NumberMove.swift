import RegistryContract

/// A number lifecycle transition other than allocation or release. The raw value is the last component of its API path.
@nonexhaustive(warn)
public enum NumberMove: String, CaseIterable, Sendable {
    /// The request body accepts `ocn` and `days`.
    case reserve
    /// The request body accepts `ocn`.
    case reclaim
    case suspend
    case resume
    /// The request body accepts `locks`, a list of lock names.
    case lock
    /// The request body accepts `locks`, a list of lock names.
    case unlock
    /// The request body accepts `alt_spid`, the carrier that the number was provided to.
    case intermediate
    /// The request body accepts `ocn`.
    case administrative
    case quarantine

    var endpoint: EndpointDetails {
        let numbers = API.v1.numbers
        return switch self {
        case .reserve: numbers.reserve.details
        case .reclaim: numbers.reclaim.details
        case .suspend: numbers.suspend.details
        case .resume: numbers.resume.details
        case .lock: numbers.lock.details
        case .unlock: numbers.unlock.details
        case .intermediate: numbers.intermediate.details
        case .administrative: numbers.administrative.details
        case .quarantine: numbers.quarantine.details
        }
    }
}
