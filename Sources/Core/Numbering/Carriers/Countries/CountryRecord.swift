/// The numbering plan that the cluster has decided for a country code other than 1.
package struct CountryRecord: RegistryRecord {
    package var plan: NumberingPlan
    package var provenance: Provenance
    package var requests: RequestRing

    package init(plan: NumberingPlan, provenance: Provenance, requests: RequestRing = RequestRing()) {
        self.plan = plan
        self.provenance = provenance
        self.requests = requests
    }
}

extension CountryRecord: ErasableRecord {}

extension CountryRecord: ClassifiedRecord {
    package static let open = PropertyClass(.public, ["plan"])

    package func stake(of caller: Caller) -> Stake { Stake() }
}
