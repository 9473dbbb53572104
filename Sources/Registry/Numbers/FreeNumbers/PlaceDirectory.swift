public import Numbering

/// Looks up places. The node provides the implementation.
package protocol PlaceDirectory: Sendable {
    /// Looks up a postal code in `location_zip` format locally, which takes microseconds.
    func place(postalCode: String) -> Place?

    /// The position of that place, which every answer about a number has.
    func position(postalCode: String) -> GeographicPosition?

    /// Like `place`, but falls back to a network lookup that takes a few seconds at most.
    func find(postalCode: String) async -> Place?

    /// Returns the postal codes nearest to a point, nearest first, with their distances in meters.
    func places(near point: GeographicPosition, limit: Int) -> [(place: Place, distance: Double)]

    /// Returns the towns whose names start with the given text, largest town first.
    func places(named text: String, limit: Int) -> [Place]

    /// Returns the town or region where a number was issued, such as `Beverly Hills, CA`.
    func placeName(of number: TelephoneNumber) -> String?

    /// Returns the CO codes (NXX) of an area code that are in a town.
    func exchanges(of town: Place, in areaCode: UInt16) -> Set<UInt16>
}

extension PlaceDirectory {
    package func position(postalCode: String) -> GeographicPosition? { place(postalCode: postalCode)?.position }
}

/// An empty place directory.
public struct NoPlaces: PlaceDirectory {
    public init() {}

    package func place(postalCode: String) -> Place? { nil }
    package func find(postalCode: String) async -> Place? { nil }
    package func places(near point: GeographicPosition, limit: Int) -> [(place: Place, distance: Double)] { [] }
    package func places(named text: String, limit: Int) -> [Place] { [] }
    public func placeName(of number: TelephoneNumber) -> String? { nil }
    package func exchanges(of town: Place, in areaCode: UInt16) -> Set<UInt16> { [] }
}
