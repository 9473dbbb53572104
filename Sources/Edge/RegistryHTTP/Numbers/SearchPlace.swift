import Numbering
import Registry
import RegistryContract

/// The location filters of a search for available numbers. A number must satisfy all of them.
package struct SearchPlace {
    package var country: String?
    package var areaCode: AreaCode?
    package var block: BlockPrefix?
    package var near: GeographicPosition?
    package var zip: String?
    package var place: String?
    package var rateCenter: String?
    /// The prefix of the field names in the request, such as `matching.`.
    var path = ""

    package static let nearRule = "must be latitude,longitude in degrees, such as 40.71,-74.01"

    package init(
        country: String? = nil,
        areaCode: AreaCode? = nil,
        block: BlockPrefix? = nil,
        near: GeographicPosition? = nil,
        zip: String? = nil,
        place: String? = nil,
        rateCenter: String? = nil,
        path: String = ""
    ) {
        self.country = country
        self.areaCode = areaCode
        self.block = block
        self.near = near
        self.zip = zip
        self.place = place
        self.rateCenter = rateCenter
        self.path = path
    }

    /// Resolves the filters to a place, or to `.everywhere` if no field is set.
    package func resolved(_ freeNumbers: FreeNumbers) throws(Problem) -> AvailableQuery.Place {
        if let place = try prefix(freeNumbers.policy) { return place }
        var filters: [AvailableQuery.Place] = []
        if let areaCode {
            guard areaCode.isDialable, let code = UInt16(areaCode.digits) else {
                throw .field(
                    path + "areaCode",
                    "must be a +1 area code from 200 to 999, or have a country code, as in 44-20",
                    value: areaCode.description
                )
            }
            filters.append(.areaCode(code))
        }
        if let block { filters.append(.block(block)) }
        if let rateCenter {
            guard let center = RateCenter(rateCenter) else {
                throw .field(path + "rateCentre", "must be a rate center, such as BELLEVUE, WA", value: rateCenter)
            }
            filters.append(.rateCenter(center))
        }
        if let near { filters.append(.near(near)) }
        if let zip {
            guard let town = Self.town(postalCode: zip, freeNumbers) else {
                let isShort = zip.utf8.count == 4 && zip.allSatisfy(\.isNumber)
                let advice = isShort ? "; a ZIP code has five digits, including any leading zero" : ""
                throw .field(path + "zip", "is not a known postal code" + advice, value: zip)
            }
            filters.append(.town(town))
        }
        if let place {
            guard let filter = Self.filter(named: place, freeNumbers) else {
                throw .field(path + "place", "is not a known place; enter a city, or a state such as NY", value: place)
            }
            filters.append(filter)
        }
        return filters.count > 1 ? .all(filters) : filters.first ?? .everywhere
    }

    /// Returns the place if its country has no places. A search without any filter is in the home country.
    private func prefix(_ policy: NumberingPolicy) throws(Problem) -> AvailableQuery.Place? {
        let named = [
            try policy.plan(named: country, field: path + "country")?.code, areaCode?.countryCode,
            block?.numbers.lowerBound.callingCode,
        ].compactMap(\.self)
        guard Set(named).count <= 1 else {
            throw .field(path + "country", "must be the same in the country, area code and block filters")
        }
        let local = [
            ("near", near != nil), ("zip", zip != nil), ("place", place != nil), ("rateCentre", rateCenter != nil),
        ].first(where: \.1)?.0
        guard
            let code = named.first ?? (local == nil ? (APIConfiguration.pinnedCountry ?? policy.homePlan)?.code : nil),
            !policy.plan(code: code).has(.places),
            let start = TelephoneNumber(
                digits: try policy.planned(areaCode, field: path + "areaCode")?.prefix ?? "\(code)"
            )
        else { return nil }
        if let local { throw .field(path + local, "applies only under +1; search by area code instead, such as 44-20") }
        return block.map { .all([.prefix(start), .block($0)]) } ?? .prefix(start)
    }

    /// Returns the place of a postal code, if its position is known.
    package static func town(postalCode: String, _ freeNumbers: FreeNumbers) -> Place? {
        freeNumbers.places.place(postalCode: postalCode.uppercased()).flatMap { $0.position == nil ? nil : $0 }
    }

    private static func filter(named text: String, _ freeNumbers: FreeNumbers) -> AvailableQuery.Place? {
        // These two names usually mean the city. The states are `NY` and `Washington State`.
        let isCity = ["new york", "washington"].contains(text.lowercased())
        if !isCity, let region = freeNumbers.region(named: text) { return .region(region) }
        let town = town(postalCode: text, freeNumbers) ?? freeNumbers.places.places(named: text, limit: 1).first
        return town.flatMap { $0.position == nil ? nil : .town($0) }
    }
}
