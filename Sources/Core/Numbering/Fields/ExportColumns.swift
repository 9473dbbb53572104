/// The columns of an export. A field that its author can't see is left out, because importing blank cells would clear it.
package struct ExportColumns: Sendable {
    package let fields: [NumberField]
    package let custom: [CustomField]

    /// The names of the columns that are left out because the node can't read them for every number.
    package let sealed: [String]

    /// `ocn` is the carrier that the export is limited to. The node can't read the private data of `sealedCarriers`.
    package init(for role: Role?, custom defined: [CustomField], of ocn: OCN?, sealedCarriers: [OCN]) {
        let sealable = NumberField.sealable.map(\.name) + defined.filter(\.handling.isSealable).map(\.name)
        let sealed = sealedCarriers.contains { $0 == ocn ?? $0 } ? sealable : []
        self.sealed = sealed
        // A list has only the numbers that its reader holds, owns or oversees, so the role decides.
        let reader = Caller(role: role ?? .carrier, actor: "")
        let isCarrier = !reader.role.isServed && !reader.role.isForAllCarriers
        let stake = Stake(isCarrier: isCarrier, isPortCarrier: isCarrier, isOwner: reader.role.isServed)
        let isHidden = { (access: FieldAccess) in !access.admits(reader, with: stake) }
        fields = NumberField.allCases.filter { !isHidden($0.access) && !sealed.contains($0.name) }
        custom = defined.active.filter { !isHidden($0.handling.privacy.access) && !sealed.contains($0.name) }
    }

    package var names: [String] { fields.map(\.name) + custom.map(\.name) }
}
