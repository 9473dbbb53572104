import Numbering

/// Selects numbers by a custom field: `name=value` for exactly that value, `name:none` for none, and `name` for any.
/// Lists and stored jobs also write none as `name=`.
package struct CustomFilter: Hashable, Sendable {
    private var name: String
    private var value: String?
    /// A value that the reader can't see counts as missing.
    private var reader: Caller?
    private(set) var isSealable: Bool = false

    package init(_ text: String) {
        let text = !text.contains("=") && text.hasSuffix(":none") ? text.dropLast(":none".count) + "=" : text[...]
        name = String(text.prefix { $0 != "=" })
        value = text.firstIndex(of: "=").map { String(text[$0...].dropFirst()) }
    }

    var text: String { name + (value.map { "=" + $0 } ?? "") }

    /// Checks the name, and spells the value as it is stored.
    mutating func resolve(among fields: [CustomField], for caller: Caller) throws(FieldError) {
        guard let field = fields.named(name) else {
            let names = fields.active.map(\.name).joined(separator: ", ")
            throw FieldError(
                field: "custom",
                value: name,
                rule: "must name a custom field" + (names.isEmpty ? ", but there are none" : ": " + names)
            )
        }
        guard
            field.handling.privacy.access.admits(
                caller,
                with: Stake(of: caller, in: caller.carrier, isOwner: caller.role.isServed)
            )
        else {
            throw FieldError(field: field.key, value: "", rule: "can't be used as a filter, because you can't see it")
        }
        (name, reader, isSealable) = (field.name, caller, field.handling.isSealable)
        guard let typed = value else { return }
        // Numbers can still have a choice that is no longer offered.
        value = field.kind == .choice ? (try? field.stored(typed)) ?? typed : try field.stored(typed)
    }

    func admits(_ record: NumberRecord) -> Bool {
        // A value that this node can't read is not missing.
        if value == "", record.sealedFields(for: reader).contains(CustomField.keyPrefix + name) { return false }
        let found = record.custom(shownTo: reader).first { $0.name == name }?.text ?? ""
        return value.map { $0 == found } ?? !found.isEmpty
    }
}
