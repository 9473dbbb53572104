/// Who proposed a membership. The record is written before the membership, which has no room for personal data because
/// it can't be erased.
package struct MembershipAuthor: RegistryRecord {
    package var provenance: Provenance
    package var requests: RequestRing

    package init(provenance: Provenance, requests: RequestRing) {
        self.provenance = provenance
        self.requests = requests
    }

    /// Names the caller as the author. An earlier author's proposal of the same membership has failed.
    package static func decide(_ context: CommandContext, current: Self?) -> Decision<Self> {
        if let denial = context.denial(of: .changeMembership, resource: .common) { return .refuse(denial) }
        let provenance = context.provenance(of: .changeMembership, after: current?.provenance)
        return .write(Self(provenance: provenance, requests: RequestRing()))
    }
}

extension MembershipAuthor: ErasableRecord {}
