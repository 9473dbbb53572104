import Numbering

extension GeographicPosition {
    /// Parses coordinates such as `40.71,-74.01`.
    @Sendable
    package static func parse(_ text: String) -> GeographicPosition? {
        // `Double` also parses forms such as "0x1p3" and "1e1", so restrict the characters first.
        guard text.utf8.count <= 60, text.utf8.allSatisfy({ (0x2C...0x39).contains($0) && $0 != 0x2F }) else {
            return nil
        }
        let parts = text.split(separator: ",", omittingEmptySubsequences: false)
        guard parts.count == 2, let latitude = Double(parts[0]), let longitude = Double(parts[1]) else { return nil }
        return degrees(latitude: latitude, longitude: longitude)
    }

    /// Returns the position, or `nil` if a coordinate is out of range.
    package static func degrees(latitude: Double, longitude: Double) -> GeographicPosition? {
        guard (-90...90).contains(latitude), (-180...180).contains(longitude) else { return nil }
        return GeographicPosition(
            latitudeMicrodegrees: Int32((latitude * 1e6).rounded()),
            longitudeMicrodegrees: Int32((longitude * 1e6).rounded())
        )
    }
}
