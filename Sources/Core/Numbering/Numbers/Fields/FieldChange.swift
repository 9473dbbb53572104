/// The change that one version of a number's record made to one field, for the history.
package struct FieldChange: Hashable, Sendable {
    package var field: NumberField
    /// The field's previous value, or `nil` if the field was empty or is secret.
    package var old: String?
    /// The field's new value, or `nil` if the field is now empty. For a secret field, the value is always `"changed"`.
    package var new: String?

    package init(field: NumberField, old: String?, new: String?) {
        self.field = field
        self.old = old
        self.new = new
    }
}

/// Returns the fields that differ between two versions of a record, in `NumberField` order.
///
/// The result omits `updated_at` and `version`, because they always change and the history already shows them. The
/// result also omits `assignee`, which is not stored. A certificate counts as changed when its chain changes. Pass
/// `nil` as `old` for the first version.
package func differences(from old: NumberRecord?, to new: NumberRecord) -> [FieldChange] {
    NumberField.allCases.compactMap { field in
        guard field != .updatedAt else {
            return nil
        }
        guard field.access != .secret else {
            let isChanged: Bool = new.provenance.changes(
                secret: old?.secret(field),
                to: new.secret(field),
                isPassword: field == .password
            )
            return isChanged ? FieldChange(field: field, old: nil, new: "changed") : nil
        }
        let before = old?.text(of: field)
        let after = new.text(of: field)
        return before == after ? nil : FieldChange(field: field, old: before, new: after)
    }
}

extension NumberRecord {
    /// Returns the hash of a secret field. The hash is used here only for comparison and never leaves the process
    /// unencrypted.
    fileprivate func secret(_ field: NumberField) -> [UInt8]? {
        switch field {
        case .pin: pin?.hash
        case .password: password
        case .accessCode: accessCode?.hash
        default: nil
        }
    }
}
