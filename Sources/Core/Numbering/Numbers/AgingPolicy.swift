/// How long a released number ages before it can be reassigned.
///
/// FCC 18-177 (84 FR 11226) requires an aging period of at least 45 days, and of at most 90 days for residential
/// numbers or 365 days for business numbers (rule S4).
package struct AgingPolicy: Hashable, Sendable {
    /// The aging period for residential numbers, in days.
    package internal(set) var residentialDays: Int
    /// The aging period for business numbers, in days.
    package internal(set) var businessDays: Int

    static let residentialRange = 45...90
    static let businessRange = 45...365

    /// The default policy: 45 days for residential numbers and 90 days for business numbers.
    package static let standard = AgingPolicy(validResidentialDays: 45, businessDays: 90)

    /// Returns `nil` if either value is out of range.
    package init?(residentialDays: Int, businessDays: Int) {
        guard Self.residentialRange.contains(residentialDays), Self.businessRange.contains(businessDays) else {
            return nil
        }
        self.init(validResidentialDays: residentialDays, businessDays: businessDays)
    }

    /// Reads a numbering plan's aging periods, to which the FCC's limits don't apply.
    init(_ aging: PlanReader) throws(PlanError) {
        try aging.limited(to: ["residentialDays", "businessDays"])
        residentialDays = try aging.required("residentialDays").integer(in: 1...1_095)
        businessDays = try aging["businessDays"]?.integer(in: 1...1_095) ?? residentialDays
    }

    private init(validResidentialDays: Int, businessDays: Int) {
        residentialDays = validResidentialDays
        self.businessDays = businessDays
    }

    /// Returns the aging period in days. A number that is not marked as residential or business gets the residential
    /// aging period.
    package func days(for businessClass: BusinessClass?) -> Int {
        businessClass == .business ? businessDays : residentialDays
    }

    /// Returns the longest aging period that any policy allows. A number that is not marked as residential or business
    /// gets the business limit, because it may have been a business number.
    func maximumDays(for businessClass: BusinessClass?) -> Int {
        max(
            (businessClass == .residential ? Self.residentialRange : Self.businessRange).upperBound,
            days(for: businessClass ?? .business)
        )
    }
}
