/// What a number's answers and exports have in place of a value that the node can't read.
///
/// Clients can't tell a missing value from an empty one, and would clear it when they send the record back. Sending
/// this back leaves the field as it is.
package enum SealedPlaceholder {
    /// It is no valid tag, and has no character that separates cells or starts a formula.
    package static let text: String = "(sealed under another key)"

    private static let letters: [UInt8] = normalized(text)

    /// Spreadsheets and editors alter case, spaces and punctuation, so those don't count.
    private static func normalized(_ input: String) -> [UInt8] {
        Array(input.lowercased().filter { $0.isLetter || $0.isNumber }.utf8)
    }

    /// Whether an input has the placeholder, even if a wrong encoding has garbled its spaces or a narrow column has cut it.
    package static func occurs(in input: String) -> Bool {
        guard input.utf8.count >= "(sealed under".utf8.count else { return false }
        if text.utf8.starts(with: input.utf8) { return true }
        // Every imported cell comes here, and hardly any has these letters in order.
        var missing = letters[...]
        for byte in input.utf8 where byte | 0x20 == missing.first { missing.removeFirst() }
        return missing.isEmpty
            && normalized(input.replacing("&nbsp;", with: "")).filter(FieldText.isSmall).firstRange(of: letters) != nil
    }

    /// Whether an input is the placeholder.
    ///
    /// - Throws: `FieldError` if it is altered. Its author may have meant to add to the value, and would replace it.
    static func matches(_ input: String, in field: String) throws(FieldError) -> Bool {
        guard occurs(in: input) else { return false }
        guard normalized(input) == letters else {
            let rule = "can't add to or alter \(text); leave that as it is to keep the value, or replace all of it"
            throw FieldError(field: field, value: "", rule: rule)
        }
        return true
    }

    /// The error for a field that needs the value itself.
    static func error(in field: String, advice: String = "get the value from a node that has its key") -> FieldError {
        FieldError(field: field, value: "", rule: "has \(text) instead of a value; \(advice)")
    }
}

extension String {
    /// The text, or the placeholder if this node can't read it.
    package var orPlaceholder: String { isSealed ? SealedPlaceholder.text : self }

    /// The text, or `nil` if a client has only sent the placeholder back.
    package var unlessPlaceholder: String? { self == SealedPlaceholder.text ? nil : self }
}

extension NumberRecord {
    /// Returns the cell of a field that isn't visible to a caller.
    package func placeholder(for field: NumberField, shownTo caller: Caller?) -> String {
        isSealed(field, for: caller) ? SealedPlaceholder.text : ""
    }

    /// Returns the custom values that a caller may see, including those that this node can't read.
    package func custom(exportedTo caller: Caller?) -> [CustomValue] {
        custom.filter { shows($0.handling.privacy, to: caller) }.map {
            CustomValue(name: $0.name, text: $0.text.orPlaceholder, handling: $0.handling)
        }
    }

    package func cell(ofCustom key: String, for caller: Caller?) -> String {
        custom.first { $0.key == key && shows($0.handling.privacy, to: caller) }?.text.orPlaceholder ?? ""
    }
}

extension NumberChanges {
    /// Why the changes can't fill a new record, which has no value for a placeholder to keep.
    package var errorOfPlaceholder: FieldError? {
        let advice = "only an update of one number in service can keep that, so check the number or give the value"
        return placeholderField.map { SealedPlaceholder.error(in: $0, advice: advice) }
    }
}
