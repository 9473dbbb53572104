/// A validation error: the field, the value and the rule that the value breaks. HTTP 422.
package struct FieldError: Error, Hashable, Sendable {
    /// The field's API name. An unknown name is truncated.
    package let field: String
    /// The first 40 characters of the invalid value. To make the text safe to print, invisible characters are escaped,
    /// as in `\u{202e}`.
    ///
    /// The text is empty if the value is a secret.
    package let value: String
    /// The requirement that the value fails, phrased so that it can follow the field's name, such as "must be 6
    /// digits".
    package let rule: String
    /// Whether the error is about a field name that does not exist in number records.
    package private(set) var isUnknownField = false
    /// Lets a client add advice in its own terms.
    package let remedy: RowRemedy?

    package init(field: String, value: String, rule: String, remedy: RowRemedy? = nil) {
        self.field = FieldText.excerpt(field)
        self.value = FieldText.excerpt(value)
        self.rule = rule
        self.remedy = remedy
    }

    /// Creates the error for a name that is not a field of a number. The error omits the value, which might be a secret
    /// that was sent under a misspelled field name.
    package init(unknownField name: String) {
        self.init(field: name, value: "", rule: "is not a field of a number")
        isUnknownField = true
    }
}
