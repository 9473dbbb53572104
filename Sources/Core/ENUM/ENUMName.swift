public import Numbering

/// The classification of an ENUM name that consists of digit labels. The PowerDNS backend and the route server both use
/// this type to classify names.
public enum ENUMName: Sendable {
    /// The name does not exist.
    case absent
    /// The name has no records, but names below it may.
    case prefix
    /// The name is a number that has a route.
    case number

    /// Classifies the digits of an ENUM name. `isRouted` returns whether the digits are a number that has a route.
    ///
    /// Digits that are short enough to start a number always exist, because NXDOMAIN denies every name below it (RFC
    /// 8020). Area codes can't narrow that down: numbers keep their routes after their area code is closed.
    @inlinable
    public init(_ digits: TelephoneNumber, isRouted: () -> Bool) {
        if digits.nanp != nil {
            self = isRouted() ? .number : .absent
        } else if digits.hasCountryCodeOne {
            // NANP numbers have eleven digits, so a shorter name is a prefix and needs no lookup.
            self = digits.digitCount < 11 ? .prefix : .absent
        } else {
            // Outside the NANP, number lengths vary, so these digits may also be a prefix of other numbers.
            self = isRouted() ? .number : digits.digitCount < TelephoneNumber.maximumDigitCount ? .prefix : .absent
        }
    }
}
