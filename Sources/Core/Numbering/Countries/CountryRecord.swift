/// The numbering plan that the cluster has decided for a country code other than 1.
public struct CountryRecord: RegistryRecord {
    public var plan: NumberingPlan
    public var provenance: Provenance
    public var requests: RequestRing

    public init(plan: NumberingPlan, provenance: Provenance, requests: RequestRing = RequestRing()) {
        self.plan = plan
        self.provenance = provenance
        self.requests = requests
    }
}

extension CountryRecord: ErasableRecord {}

extension CountryRecord: ClassifiedRecord {
    public static let open = PropertyClass(.public, ["plan"])

    public func stake(of caller: Caller) -> Stake { Stake() }
}
