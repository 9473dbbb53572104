import Glibc
import Numbering

extension GeographicPosition {
    /// The squared chord length between two points on a unit sphere. The chord length is enough to sort points by
    /// distance, so there is no need to convert it to kilometers.
    func squaredChord(to other: GeographicPosition) -> Double {
        let (ownX, ownY, ownZ) = vector
        let (otherX, otherY, otherZ) = other.vector
        let (x, y, z) = (ownX - otherX, ownY - otherY, ownZ - otherZ)
        return x * x + y * y + z * z
    }

    private var vector: (Double, Double, Double) {
        let latitude = Double(latitudeMicrodegrees) / 1e6 * .pi / 180
        let longitude = Double(longitudeMicrodegrees) / 1e6 * .pi / 180
        return (cos(latitude) * cos(longitude), cos(latitude) * sin(longitude), sin(latitude))
    }
}
