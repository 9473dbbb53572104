/// The columns of an export. A field that its author can't see is left out, because importing blank cells would clear it.
package struct ExportColumns: Sendable {
    package let fields: [NumberField]
    package let custom: [CustomField]

    package init(for role: Role?, custom defined: [CustomField]) {
        // A list has only the numbers that its reader holds, owns or oversees, so the role decides.
        let reader = Caller(role: role ?? .carrier, actor: "")
        let isCarrier = !reader.role.isServed && !reader.role.isForAllCarriers
        let stake = Stake(isCarrier: isCarrier, isPortCarrier: isCarrier, isOwner: reader.role.isServed)
        let isHidden = { (access: FieldAccess) in !access.admits(reader, with: stake) }
        fields = NumberField.allCases.filter { !isHidden($0.access) }
        custom = defined.active.filter { !isHidden($0.handling.privacy.access) }
    }

    package var names: [String] { fields.map(\.name) + custom.map(\.name) }
}
