/// Validates the text of one field.
struct FieldParser {
    let field: NumberField
    let text: String

    init(field: NumberField, text: String) {
        self.field = field
        self.text = FieldText.withPlainSpaces(text)
    }

    func parse(plan: NumberingPlan?) throws(FieldError) -> FieldEdit.Value {
        switch field {
        case .cnam: .cnam(try cnam())
        case .certificate: .certificate(try noCertificate())
        case .locationZIP: .locationZIP(try plan.has(.places) ? locationZIP() : postalCode())
        case .location: .location(try plainText(upTo: 100))
        case .otc: .otc(try code("must be 6 digits") { FieldText.isDigits($0, count: 6) })
        case .rao:
            .rao(try code("must be 3 digits or capital letters") { FieldText.isCode($0, count: 3) })
        case .bsp: .bsp(try plainText(upTo: 40))
        case .collect: .collect(try choice())
        case .altSPID: .altSPID(try optional("must be 4 digits or capital letters") { OCN(written: $0) })
        case .serviceIndicator: .serviceIndicator(try choice())
        case .reachability: .reachability(try ReachabilityParser(text: text).parse())
        case .type: .type(try choice())
        case .businessClass: .businessClass(try choice())
        case .notes: .notes(try notes())
        case .tags: .tags(try tags())
        case .reference: .reference(try plainText(upTo: 64))
        case .routingNumber:
            .routingNumber(text.isEmpty ? nil : try TelephoneNumber(routing: text, in: plan))
        case .customer: .customer(try plainText(upTo: 64).map { CustomerName($0) })
        case .pin, .password, .accessCode:
            // Never include a secret in an error.
            throw FieldError(field: field.name, value: "", rule: "cannot be changed by an update")
        case .id, .number, .ocn, .assignee, .gusi, .createdAt, .updatedAt, .state, .stateUntil, .lock,
            .version, .portedFrom, .originalOCN:
            throw refusal("cannot be changed by an update")
        }
    }

    // MARK: - Fields

    private func cnam() throws(FieldError) -> String? {
        guard !text.isEmpty else {
            return nil
        }
        let name = PlainText.withPlainMarks(text)
        if let problem = CallerNameText.problem(in: name) {
            throw refusal(problem)
        }
        return name
    }

    /// Accepts only empty text, which clears the certificate. New certificates are validated by the edge layer and
    /// arrive as `CheckedCertificate`.
    private func noCertificate() throws(FieldError) -> CheckedCertificate? {
        guard text.isEmpty else {
            throw FieldError(
                field: field.name,
                value: "",
                rule: "can only be set by updating a single number that a carrier holds"
            )
        }
        return nil
    }

    private func locationZIP() throws(FieldError) -> String? {
        try code("must be a ZIP code (10025 or 10025-1234) or a Canadian postal code (K1A 0B1)") {
            FieldText.isDigits($0, count: 5) || Self.isLongPostalCode(Array($0.utf8.prefix(11)))
        }
    }

    private func postalCode() throws(FieldError) -> String? {
        try code("must be a postal code of 3 to 10 letters, digits, spaces or hyphens") { code in
            (3...10).contains(code.utf8.count)
                && code.utf8.allSatisfy { FieldText.isDigit($0) || FieldText.isCapital($0) || " -".utf8.contains($0) }
        }
    }

    /// Whether the bytes are a ZIP+4 code (`99999-9999`) or a Canadian postal code (`A9A9A9` or `A9A 9A9`).
    private static func isLongPostalCode(_ bytes: [UInt8]) -> Bool {
        let shape = bytes.map { byte -> UInt8 in
            FieldText.isDigit(byte) ? 0x39 : FieldText.isCapital(byte) ? 0x41 : byte
        }
        return ["99999-9999", "A9A9A9", "A9A 9A9"].contains { shape.elementsEqual($0.utf8) }
    }

    private func notes() throws(FieldError) -> String? {
        if let problem = FieldText.problem(in: text, length: 0...1000, allowsLines: true) {
            throw refusal(problem)
        }
        return text.isEmpty ? nil : text
    }

    /// Parses comma-separated tags, and returns them sorted and without duplicates.
    func tags() throws(FieldError) -> [String] {
        guard text.utf8.count <= 20 * 42 else {
            throw refusal("must have at most 20 tags")
        }
        var tags: [String] = []
        for part in text.split(separator: ",") {
            let tag = part.drop { $0 == " " }
            guard TagEdit.isTag(tag) else {
                throw refusal("must be comma-separated tags of 1 to 40 letters, digits, '.', '_', ':' or '-'")
            }
            tags.append(String(tag))
        }
        tags.sort()
        var unique: [String] = []
        for tag in tags where tag != unique.last {
            unique.append(tag)
        }
        guard unique.count <= NumberRecord.maximumTags else {
            throw refusal("must have at most 20 tags")
        }
        return unique
    }

    // MARK: - Shapes

    private func plainText(upTo length: Int) throws(FieldError) -> String? {
        if let problem = FieldText.problem(in: text, length: 0...length) {
            throw refusal(problem)
        }
        return text.isEmpty ? nil : text
    }

    private func choice<Choice>() throws(FieldError) -> Choice?
    where Choice: RawRepresentable<String> & CaseIterable {
        try optional("must be one of " + Choice.allCases.map(\.rawValue).joined(separator: ", ")) {
            if let exact = Choice(rawValue: $0) { return exact }
            let word = $0.lowercased()
            return Choice.allCases.first { $0.rawValue.lowercased() == word }
        }
    }

    private func code(_ rule: String, isRight: (String) -> Bool) throws(FieldError) -> String? {
        try optional(rule) {
            let code = FieldText.code($0)
            return isRight(code) ? code : nil
        }
    }

    /// Returns `nil` for an empty text, and otherwise the result of `read`. Throws a `FieldError` with the message
    /// `rule` if `read` returns `nil`.
    private func optional<Value>(_ rule: @autoclosure () -> String, read: (String) -> Value?) throws(FieldError)
        -> Value?
    {
        guard !text.isEmpty else {
            return nil
        }
        guard let value = read(text) else {
            let isShort = SpreadsheetDigits.padded(text, as: field) != nil
            throw refusal(rule() + (isShort ? "; a spreadsheet may have dropped its leading zeros" : ""))
        }
        return value
    }

    private func refusal(_ rule: String) -> FieldError {
        FieldError(field: field.name, value: text, rule: rule)
    }
}
