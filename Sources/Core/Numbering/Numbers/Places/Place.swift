/// The location of a postal code.
package struct Place: Hashable, Sendable {
    /// The postal code, such as `10025`. A Canadian code can be full or partial (`K1A 0B1`, `K1A`). The postal code is
    /// empty if the place is an entire city.
    package var postalCode: String
    /// The city, such as `New York`.
    package var city: String
    /// The two-letter code of the state, province or territory, such as `NY`.
    package var region: String
    /// The country, such as `USA` or `Canada`.
    package var country: String
    /// The center of the place, or `nil` if it is unknown, as it is for military ZIP codes.
    package var position: GeographicPosition?
    /// The postal code's main area code, or those of the city's postal codes with the most common first. Overlays are
    /// not necessarily listed.
    package var areaCodes: [UInt16]

    package init(
        postalCode: String,
        city: String,
        region: String,
        country: String,
        position: GeographicPosition?,
        areaCodes: [UInt16] = []
    ) {
        self.postalCode = postalCode
        self.city = city
        self.region = region
        self.country = country
        self.position = position
        self.areaCodes = areaCodes
    }

    /// The place without its country, such as `New York, NY 10025`.
    package var shortText: String {
        var place = self
        place.country = ""
        return place.text
    }

    /// The place in the format of the `location` field, such as `New York, NY 10025, USA`.
    package var text: String {
        let length = city.utf8.count + region.utf8.count + postalCode.utf8.count + country.utf8.count
        return String(unsafeUninitializedCapacity: length + 6) { text in
            var count = 0
            func add(_ part: String, after separator: String) {
                guard !part.isEmpty else { return }
                if count > 0 { count = text[count...].initialize(fromContentsOf: separator.utf8) }
                count = text[count...].initialize(fromContentsOf: part.utf8)
            }
            add(city, after: "")
            add(region, after: ", ")
            add(postalCode, after: region.isEmpty ? ", " : " ")
            add(country, after: ", ")
            return count
        }
    }
}
