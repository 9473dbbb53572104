/// The policy that the cluster has decided. The first version comes from the nodes' configuration files.
package struct PolicyRecord: RegistryRecord {
    /// The values by setting name. The record keeps the settings of newer releases, which this node ignores.
    package var settings: [String: String]
    package var provenance: Provenance
    package var requests: RequestRing

    package init(settings: [String: String], provenance: Provenance, requests: RequestRing = RequestRing()) {
        self.settings = settings
        self.provenance = provenance
        self.requests = requests
    }

    /// The rules to apply. A setting that is newer than the record has its default value.
    package var policy: ClusterPolicy {
        var policy = ClusterPolicy()
        for setting in PolicySetting.all {
            if let text = settings[setting.name] { try? setting.set(text, in: &policy) }
        }
        return policy
    }
}

extension PolicyRecord: ErasableRecord {}

extension PolicyRecord: ClassifiedRecord {
    package static let open = PropertyClass(.semiRestricted, ["settings"])

    package func stake(of caller: Caller) -> Stake { Stake() }
}
