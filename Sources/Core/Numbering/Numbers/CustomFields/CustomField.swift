/// A plain field that an administrator or a carrier has defined.
public struct CustomField: Hashable, Sendable {
    @nonexhaustive(warn)
    public enum Kind: String, CaseIterable, Sendable {
        case text, number
        case yesOrNo = "yes-no"
        case choice
    }

    /// Sets a custom field's name apart from built-in ones, present and future, in histories, errors and forms.
    package static let keyPrefix = "custom."
    package static let textLimit = 200

    package let name: String
    package internal(set) var kind: Kind
    package var choices: [String]
    package let handling: FieldHandling
    package var help: String
    /// A removed field takes no new values, but those that remain can be found and cleared.
    package var isRemoved = false

    package init(name: String, kind: Kind, choices: [String] = [], handling: FieldHandling, help: String = "") {
        self.name = name
        self.kind = kind
        self.choices = choices
        self.handling = handling
        self.help = help
    }

    package var key: String { Self.keyPrefix + name }

    package static func name(inKey key: String) -> String? {
        key.hasPrefix(keyPrefix) ? String(key.dropFirst(keyPrefix.count)) : nil
    }

    /// Splits a list of choices as it is typed.
    package static func choices(in text: String) -> [String] {
        text.split(separator: ",").map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }.filter {
            !$0.isEmpty
        }
    }

    package var type: FieldType {
        switch kind {
        case .text: .text(limit: Self.textLimit)
        case .number: .number
        case .yesOrNo: .yesOrNo
        case .choice: .choice(choices)
        }
    }

    /// Returns a text in the spelling that is stored.
    package func stored(_ text: String) throws(FieldError) -> String {
        var typed = FieldText.withPlainSpaces(text).drop { $0 == " " }
        while typed.last == " " { typed.removeLast() }
        return try type.value(of: String(typed), field: key) ?? ""
    }

    /// Validates a new value. An empty text clears the field.
    func value(_ text: String) throws(FieldError) -> CustomValue {
        guard !isRemoved || text.isEmpty else {
            throw FieldError(field: key, value: text, rule: "was removed, so it can only be cleared")
        }
        return CustomValue(name: name, text: try stored(text), handling: handling)
    }

    /// The rule that the definition breaks, if any.
    var problem: FieldError? {
        guard name.utf8.count <= 32, name.utf8.first.map(FieldText.isSmall) == true,
            name.utf8.allSatisfy({ FieldText.isSmall($0) || FieldText.isDigit($0) || $0 == UInt8(ascii: "_") })
        else {
            let rule =
                "must be up to 32 lowercase letters, digits and underscores and start with a letter, such as cost_center"
            return FieldError(field: "name", value: name, rule: rule)
        }
        if handling.privacy == .private, handling.survivesPort {
            return FieldError(
                field: "survivesPort",
                value: "",
                rule: "must be off for a private field, or the next carrier would see it"
            )
        }
        if let rule = FieldText.problem(in: help, length: 0...200) {
            return FieldError(field: "description", value: help, rule: rule)
        }
        return choiceRule.map { FieldError(field: "choices", value: choices.joined(separator: ","), rule: $0) }
    }

    private var choiceRule: String? {
        guard kind == .choice else { return choices.isEmpty ? nil : "can be given only for the type choice" }
        guard (1...50).contains(choices.count) else { return "must have 1 to 50 entries" }
        guard Set(choices.map { $0.lowercased() }).count == choices.count else { return "must all be different" }
        let isValid = choices.allSatisfy {
            FieldText.problem(in: $0, length: 1...40) == nil && !$0.contains(",") && (try? stored($0)) == $0
        }
        return isValid ? nil : "must each have 1 to 40 characters, without commas or surrounding spaces"
    }
}

extension [CustomField] {
    /// Finds a field by its name or key.
    package func named(_ text: String) -> CustomField? { first { $0.name == text || $0.key == text } }

    package var active: [CustomField] { filter { !$0.isRemoved } }
}
