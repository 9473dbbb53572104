import CPhoneNumber
public import Numbering

/// Looks up place names by number prefix.
public enum PlaceNames {
    /// Returns the English name of the place where the number was issued, such as "Jersey City, NJ" or "New Jersey",
    /// falling back to the country. Each call takes about 15 µs.
    ///
    /// Returns `nil` for ranges that libphonenumber 8.12 does not know, including the newest +1 area codes.
    /// The result is not the subscriber's location, because subscribers keep their
    /// numbers when they move.
    public static func place(of number: TelephoneNumber) -> String? {
        libraryText(about: number, cphone_place)
    }
}
