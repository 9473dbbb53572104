/// A number's value in a custom field.
///
/// It carries its own handling, so ports, erasures and reads need no definition. They then agree on every node, and no
/// later definition can show a value to more people.
package struct CustomValue: Hashable, Sendable {
    package let name: String
    package let text: String
    package let handling: FieldHandling

    package init(name: String, text: String, handling: FieldHandling) {
        self.name = name
        self.text = text
        self.handling = handling
    }

    package var key: String { CustomField.keyPrefix + name }
}

extension NumberRecord {
    /// Every field of the registry and of one carrier fits, with room for the values of removed fields.
    private static let customLimit = 3 * FieldCatalog.limit

    package func custom(_ name: String) -> CustomValue? { custom.first { $0.name == name } }

    package func custom(shownTo caller: Caller?) -> [CustomValue] {
        custom.filter { shows($0.handling.privacy, to: caller) && !$0.text.isSealed }
    }

    package func text(of field: CustomField, shownTo caller: Caller?) -> String {
        custom(shownTo: caller).first { $0.name == field.name }?.text ?? ""
    }

    var personalValues: [CustomValue] { custom.filter { $0.handling.privacy == .personal } }

    /// Sets a value, or clears it if its text is empty. Repeating a value never widens its handling.
    mutating func set(_ value: CustomValue) {
        if let old = custom(value.name), old.text == value.text, !value.handling.isWithin(old.handling) { return }
        custom = (custom.filter { $0.name != value.name } + (value.text.isEmpty ? [] : [value])).sorted {
            $0.name < $1.name
        }
    }

    func refusalOfCustomValues(after former: NumberRecord) -> Refusal? {
        guard custom.count > max(Self.customLimit, former.custom.count) else { return nil }
        let rule = "can have at most \(Self.customLimit) values; clear those of removed fields"
        return .invalid("custom", "", rule)
    }
}

extension [CustomValue] {
    /// Returns the values that differ from earlier ones, in order of their keys.
    package func changes(from old: [CustomValue]) -> [(key: String, old: String?, new: String?)] {
        Set((old + self).map(\.key)).sorted().compactMap { key in
            let (before, after) = (old.first { $0.key == key }?.text, first { $0.key == key }?.text)
            return before == after ? nil : (key, before, after)
        }
    }
}
