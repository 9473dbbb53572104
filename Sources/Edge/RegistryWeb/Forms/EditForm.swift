/// The values of a form that edits a record. The `edit-state` partial belongs inside the form.
///
/// The form carries each field's original value, so that only the fields that the user edited are saved. When a refused
/// form is shown again, those fields keep the user's input and all others show the record's current values.
struct EditForm {
    private let form: FormValues
    private let current: [(name: String, value: String)]

    init(_ request: PageRequest, _ current: [(name: String, value: String)]) {
        form = request.form
        self.current = current
    }

    /// Whether this is the form that was submitted, and not another form on its page.
    var wasSubmitted: Bool { current.contains { form.raw($0.name) != nil } }

    /// The value to show in a field.
    subscript(name: String) -> String {
        if form.isEdited(name), let typed = form.raw(name) { return typed }
        return current.first { $0.name == name }?.value ?? ""
    }

    var display: Display {
        let conflicts = current.compactMap { name, value -> Display? in
            guard let original = form.original(name), original != value else { return nil }
            return ["label": FieldWords.label(name), "old": original, "new": value, "isEdited": form.isEdited(name)]
        }
        return [
            "originals": current.map { ["name": $0.name, "value": $0.value] as Display },
            "conflicts": conflicts, "hasConflicts": !conflicts.isEmpty,
        ]
    }
}

extension FormValues {
    /// The value that a field had when its form was opened.
    fileprivate func original(_ name: String) -> String? { raw("old." + name)?.withoutCarriageReturns }

    /// Whether the form has the field, and the user changed it.
    func isEdited(_ name: String) -> Bool {
        raw(name).map { $0.withoutCarriageReturns != original(name) } ?? false
    }
}
