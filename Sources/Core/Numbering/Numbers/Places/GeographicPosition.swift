/// A point on the map (WGS 84), in millionths of a degree.
package struct GeographicPosition: Hashable, Sendable {
    /// The latitude, -90_000_000...90_000_000, where positive values are north of the equator.
    package let latitudeMicrodegrees: Int32
    /// The longitude, -180_000_000...180_000_000, where positive values are east of Greenwich.
    package let longitudeMicrodegrees: Int32

    /// Returns `nil` if either coordinate is out of range.
    package init?(latitudeMicrodegrees: Int32, longitudeMicrodegrees: Int32) {
        guard (-90_000_000...90_000_000).contains(latitudeMicrodegrees),
            (-180_000_000...180_000_000).contains(longitudeMicrodegrees)
        else {
            return nil
        }
        self.latitudeMicrodegrees = latitudeMicrodegrees
        self.longitudeMicrodegrees = longitudeMicrodegrees
    }
}
