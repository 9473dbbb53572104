import Numbering

extension FormValues {
    /// Parses a value, or returns `nil` if the value is missing.
    func read<Value>(_ name: String, _ rule: String, _ read: (String) -> Value?) throws(Explanation) -> Value? {
        guard let text = self[name] else { return nil }
        guard let value = read(text) else { throw Explanation.field(name, rule) }
        return value
    }

    /// Parses the value of a menu, or returns `nil` if the value is missing.
    func choice<Value: RawRepresentable<String>>(_ name: String) throws(Explanation) -> Value? {
        try read(name, Self.menuRule) { Value(rawValue: $0) }
    }

    /// Parses the value of a menu that requires a choice.
    func choice<Value: RawRepresentable<String>>(_ name: String, among options: [Value]) throws(Explanation) -> Value {
        guard let value = options.first(where: { $0.rawValue == self[name] }) else { throw .field(name, Self.menuRule) }
        return value
    }

    private static let menuRule = "must be selected from the list"

    func cursor<Cursor>(_ parse: (String) -> Cursor?) throws(Explanation) -> Cursor? {
        guard let text = self["cursor"] else { return nil }
        guard let cursor = parse(text) else { throw .invalidCursor }
        return cursor
    }

    func mailAddress() throws(Explanation) -> MailAddress {
        guard let mail = MailAddress(self["mail"] ?? "") else { throw .field("mail", MailAddress.rule) }
        return mail
    }

    /// The numbers whose checkboxes are checked. There must be at least one.
    func tickedNumbers() throws(Explanation) -> [TelephoneNumber] {
        let numbers = all("number").compactMap { TelephoneNumber(e164: $0) }
        guard !numbers.isEmpty else { throw .field("number", "is required. Select at least one number") }
        return numbers
    }
}

extension Explanation {
    static let invalidCursor = Explanation.field("cursor", "is no longer valid. Go back to the first page")
}
