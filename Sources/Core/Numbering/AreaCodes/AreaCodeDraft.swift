/// An administrator's changes to an area code. `nil` leaves a property unchanged, and `.some(nil)` clears it.
public struct AreaCodeDraft: Hashable, Sendable {
    public var status: AreaCodeStatus?
    public var kind: AreaCodeKind?
    public var place: String??
    public var country: String??
    public var position: GeographicPosition??
    public var timeZone: String??
    public var overlay: String??
    public var agingPolicy: AgingPolicy?
    /// A change of one or both aging periods, which `PutAreaCode` merges with the current ones.
    public var agingEdit: AgingEdit?

    /// New aging periods. A period that is `nil` is left unchanged.
    public struct AgingEdit: Hashable, Sendable {
        var residentialDays: Int?
        var businessDays: Int?

        public init(residentialDays: Int?, businessDays: Int?) {
            self.residentialDays = residentialDays
            self.businessDays = businessDays
        }
    }

    /// Creates a draft with no changes.
    public init() {}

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
