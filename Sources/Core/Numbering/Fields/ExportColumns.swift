/// The columns of an export. A field that its author can't see is left out, because importing blank cells would clear it.
package struct ExportColumns: Sendable {
    package let fields: [NumberField]
    package let custom: [CustomField]

    package init(for role: Role?, custom defined: [CustomField]) {
        let isHidden = { (access: FieldAccess) -> Bool in
            switch access {
            case .secret: true
            case .own: role?.isServed == true || role?.isForAllCarriers == true
            case .managed, .portCarriers: role?.isServed == true || role == .auditor
            case .restricted: role?.isServed == true
            case .personalAccount: role == .auditor
            case .public, .semiRestricted, .portParties, .personal: false
            }
        }
        fields = NumberField.allCases.filter { !isHidden($0.access) }
        custom = defined.active.filter { !isHidden($0.handling.privacy.access) }
    }

    package var names: [String] { fields.map(\.name) + custom.map(\.name) }
}
