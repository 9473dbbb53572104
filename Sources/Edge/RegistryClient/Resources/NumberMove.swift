/// A number lifecycle transition other than allocation or release. The raw value is the last component of its API path.
public enum NumberMove: String, CaseIterable, Sendable {
    /// Takes `ocn` and `days`.
    case reserve
    /// Takes `ocn`.
    case reclaim
    case suspend
    case resume
    /// Takes `locks`, a list of lock names.
    case lock
    /// Takes `locks`, a list of lock names.
    case unlock
    /// Takes `alt_spid`, the carrier that the number was provided to.
    case intermediate
    /// Takes `ocn`.
    case administrative
    case quarantine
}
