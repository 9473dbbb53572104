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
        case .altSPID: .altSPID(try optional("must be 4 digits or capital letters") { OCN(written: $0) })
        case .reachability: .reachability(try ReachabilityParser(text: text).parse())
        case .businessClass:
            .businessClass(
                try FieldType.choice(BusinessClass.allCases.map(\.rawValue)).value(of: text, field: field.name).flatMap(
                    BusinessClass.init
                )
            )
        case .tags: .tags(try tags())
        case .routingNumber:
            .routingNumber(text.isEmpty ? nil : try TelephoneNumber(routing: text, in: plan))
        case .customer: .customer(try plainText(upTo: 100).map { CustomerName($0) })
        case .pin, .password, .accessCode:
            // Never include a secret in an error.
            throw FieldError(field: field.name, value: "", rule: "cannot be changed by an update")
        case .id, .number, .ocn, .assignee, .gusi, .createdAt, .updatedAt, .state, .stateUntil, .lock,
            .version, .portedFrom, .originalOCN:
            throw refusal("cannot be changed by an update")
        default: try plain(PlainField.of(field))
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

    private func plain(_ row: PlainField) throws(FieldError) -> FieldEdit.Value {
        do { return .plain(row, try row.type.value(of: text, field: row.name)) } catch {
            throw refusal(ofForm: error.rule)
        }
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
        try FieldType.text(limit: length).value(of: text, field: field.name)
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
        guard let value = read(text) else { throw refusal(ofForm: rule()) }
        return value
    }

    private func refusal(ofForm rule: String) -> FieldError {
        let isShort = SpreadsheetDigits.padded(text, as: field) != nil
        return refusal(rule + (isShort ? "; a spreadsheet may have dropped its leading zeros" : ""))
    }

    private func refusal(_ rule: String) -> FieldError {
        FieldError(field: field.name, value: text, rule: rule)
    }
}
