import Numbering

extension NumberChanges {
    init(_ values: [String: String]) throws(FieldError) { try self.init(values, plan: .northAmerica) }
}

extension FieldEdit {
    init(_ field: NumberField, text: String) throws(FieldError) {
        try self.init(field, text: text, plan: .northAmerica)
    }
}
