/// An administrator's changes to an area code. `nil` leaves a property unchanged, and `.some(nil)` clears it.
package struct AreaCodeDraft: Hashable, Sendable {
    package var status: AreaCodeStatus?
    package var kind: AreaCodeKind?
    package var place: String??
    package var country: String??
    package var position: GeographicPosition??
    package var timeZone: String??
    package var overlay: String??
    package var agingPolicy: AgingPolicy?
    /// A change of one or both aging periods, which `PutAreaCode` merges with the current ones.
    package var agingEdit: AgingEdit?

    /// New aging periods. A period that is `nil` is left unchanged.
    package struct AgingEdit: Hashable, Sendable {
        var residentialDays: Int?
        var businessDays: Int?

        package init(residentialDays: Int?, businessDays: Int?) {
            self.residentialDays = residentialDays
            self.businessDays = businessDays
        }
    }

    /// Creates a draft with no changes.
    package init() {}

    /// Adds the draft to a request digest. The digest covers what was requested, not the resulting record.
    func combine(into digest: inout RequestDigest) {
        digest.combine(status?.rawValue)
        digest.combine(kind?.rawValue)
        for text in [place, country, timeZone, overlay] {
            digest.combine(text.map { $0 ?? "" })
        }
        digest.combine(position.map { $0.map { "\($0.latitudeMicrodegrees) \($0.longitudeMicrodegrees)" } ?? "" })
        digest.combine(agingPolicy.map { "\($0.residentialDays) \($0.businessDays)" })
    }
}
