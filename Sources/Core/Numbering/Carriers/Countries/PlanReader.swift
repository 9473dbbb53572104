/// What is wrong with a numbering plan, and where.
package struct PlanError: Error, Hashable, Sendable {
    /// The keys and list indexes that lead to the value.
    package let path: [String]
    package let cause: FieldError
}

/// Reads one value of a numbering plan, and knows its place for errors.
struct PlanReader {
    let value: PlanValue
    var path: [String] = []

    func error(_ rule: String) -> PlanError {
        let text = if case .text(let text) = value { text } else { "" }
        let field = path.isEmpty ? "plan" : path.filter { Int($0) == nil }.joined(separator: ".")
        return PlanError(path: path, cause: FieldError(field: field, value: text, rule: rule))
    }

    // MARK: - Keys

    func members() throws(PlanError) -> [(key: String, value: PlanReader)] {
        guard case .map(let members) = value else { throw error("must have keys and values") }
        var seen: Set<String> = []
        return try members.map { (member) throws(PlanError) in
            let reader = PlanReader(value: member.value, path: path + [member.key])
            if let problem = FieldText.problem(in: member.key, length: 1...100) { throw reader.error(problem) }
            guard seen.insert(member.key).inserted else { throw reader.error("is given more than once") }
            return (member.key, reader)
        }
    }

    /// Refuses any other key, so that a misspelled rule is never ignored.
    @discardableResult
    func limited(to keys: [String]) throws(PlanError) -> PlanReader {
        guard let (key, unknown) = try members().first(where: { !keys.contains($0.key) }) else { return self }
        let hint = NearestName.of(key, among: keys).map { "did you mean \($0)?" }
        throw PlanReader(value: [], path: unknown.path)
            .error("is not a known key; " + (hint ?? "use " + keys.joined(separator: ", ")))
    }

    subscript(key: String) -> PlanReader? { value[key].map { PlanReader(value: $0, path: path + [key]) } }

    func required(_ key: String) throws(PlanError) -> PlanReader {
        guard let found = self[key], found.value != [] else {
            throw PlanReader(value: [], path: path + [key]).error("is required")
        }
        return found
    }

    // MARK: - Values

    /// The items of a list. A single value is a list of one.
    var items: [PlanReader] {
        guard case .list(let items) = value else { return [self] }
        return items.enumerated().map { PlanReader(value: $1, path: path + ["\($0)"]) }
    }

    func text() throws(PlanError) -> String {
        guard case .text(let text) = value else { throw error("must be a single value") }
        if let problem = FieldText.problem(in: text, length: 1...300) { throw error(problem) }
        return text
    }

    func one<Value>(_ rule: String, _ parse: (String) -> Value?) throws(PlanError) -> Value {
        guard let value = parse(try text()) else { throw error(rule) }
        return value
    }

    func all<Value>(_ rule: String, _ parse: (String) -> Value?) throws(PlanError) -> [Value] {
        try items.map { (item) throws(PlanError) in try item.one(rule, parse) }
    }

    func texts() throws(PlanError) -> [String] { try all("") { $0 } }

    func integer(in range: ClosedRange<Int>) throws(PlanError) -> Int {
        try one("must be a whole number from \(range.lowerBound) to \(range.upperBound)") { text in
            Int(text).flatMap { range.contains($0) ? $0 : nil }
        }
    }

    func integers(in range: ClosedRange<Int>) throws(PlanError) -> [Int] {
        try items.map { (item) throws(PlanError) in try item.integer(in: range) }
    }

    func choice<Value: RawRepresentable<String> & CaseIterable>(_: Value.Type) throws(PlanError) -> Value {
        try one("must be one of " + Value.allCases.map(\.rawValue).joined(separator: ", ")) { text in
            Value.allCases.first { $0.rawValue.lowercased() == text.lowercased() }
        }
    }

    func flag() throws(PlanError) -> Bool { try one("must be true or false") { Bool($0.lowercased()) } }

    func word() throws(PlanError) -> String {
        try one("must be up to 30 letters") {
            $0.count <= 30 && $0.allSatisfy { $0.isLetter || " -".contains($0) } ? $0 : nil
        }
    }

    /// The sections of a plan that apply to one kind of number.
    func kinds() throws(PlanError) -> [(kind: NumberingPlan.Kind, rules: PlanReader)] {
        let kinds = try self["kinds"]?.limited(to: NumberingPlan.Kind.allCases.map(\.rawValue))
        let sections = NumberingPlan.Kind.allCases.compactMap { kind in kinds?[kind.rawValue].map { (kind, $0) } }
        for (_, rules) in sections {
            try rules.limited(to: ["porting", "routing", "words"])["words"]?.limited(to: ["pin"])
        }
        return sections
    }

    func countryCode() throws(PlanError) -> UInt16 {
        try one("must be a country calling code, such as 44") { text in
            UInt16(text).flatMap { TelephoneNumber.isCallingCode($0) ? $0 : nil }
        }
    }

    /// Reads one or more prefixes, each with the value that it stands for.
    func prefixes<Value>(for value: Value) throws(PlanError) -> [(prefix: [DigitPlace], value: Value)] {
        try all("must be digits after the country code, where X is any digit and [2-9] is a choice") { text in
            [DigitPlace](pattern: text).map { ($0, value) }
        }
    }
}
