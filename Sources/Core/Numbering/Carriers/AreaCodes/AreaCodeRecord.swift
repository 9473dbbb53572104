/// An area code: whether it is in service, where it is, and how long its released numbers age.
package struct AreaCodeRecord: DeactivatableRecord {
    package var areaCode: AreaCode
    package var status: AreaCodeStatus
    package var kind: AreaCodeKind
    /// The state or province that the area code serves (`NY`), or the service that a non-geographic area code is for
    /// (`Toll-Free`). The text has at most 100 characters.
    package var place: String?
    /// The country, as an ISO 3166-1 two-letter code or as NANPA's name for the region, in at most 40 characters.
    package var country: String?
    /// The location of the area, or `nil` for a non-geographic area code.
    package var position: GeographicPosition?
    /// The time zone, as NANPA's code (`E`, `C`, `EC`) or as a tz database name, in at most 40 characters.
    package var timeZone: String?
    /// The area codes that overlay the same area, such as `212/332/646`, in at most 100 characters.
    package var overlay: String?
    package var agingPolicy: AgingPolicy
    /// The two-phase deactivation in progress, if any.
    package var deactivation: Deactivation?
    package var provenance: Provenance
    package var requests: RequestRing

    package init(
        areaCode: AreaCode,
        status: AreaCodeStatus,
        kind: AreaCodeKind,
        place: String? = nil,
        country: String? = nil,
        position: GeographicPosition? = nil,
        timeZone: String? = nil,
        overlay: String? = nil,
        agingPolicy: AgingPolicy = .standard,
        deactivation: Deactivation? = nil,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.areaCode = areaCode
        self.status = status
        self.kind = kind
        self.place = place
        self.country = country
        self.position = position
        self.timeZone = timeZone
        self.overlay = overlay
        self.agingPolicy = agingPolicy
        self.deactivation = deactivation
        self.provenance = provenance
        self.requests = requests
    }
}
