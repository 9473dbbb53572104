/// One value of the cluster's policy, with the text form in which it is entered, stored and shown.
package struct PolicySetting: Sendable {
    /// The kinds of values. A form needs one control for each.
    package enum Kind: Sendable {
        case flag
        /// A whole number of a unit, which is named in the plural.
        case number(ClosedRange<Int>, unit: String)
        /// A number that can also be absent.
        case limit(ClosedRange<Int>, unit: String)
        /// One of the options.
        case choice([Option])
        /// Any of the options.
        case set([Option])
        case dates
        /// A country that has a numbering plan.
        case country
    }

    /// A possible value, as it is stored and as people call it.
    package typealias Option = (value: String, label: String)

    package let name: String
    /// What people call the setting.
    package let label: String
    /// What the value means, without a period.
    package let summary: String
    /// What a value must be, phrased so that it can follow the name.
    package let rule: String
    package let kind: Kind
    private let read: @Sendable (ClusterPolicy) -> String
    /// Stores a value, or returns `false` if the text is invalid.
    private let write: @Sendable (String, inout ClusterPolicy) -> Bool

    /// The text of an absent limit or an empty list.
    package static let unset = "none"

    /// Returns the setting with this name. The part before the dot can be left out.
    package static func named(_ name: String) throws(FieldError) -> PolicySetting {
        let wanted = name.lowercased()
        let found = all.filter { $0.name.lowercased() == wanted || $0.name.lowercased().hasSuffix("." + wanted) }
        guard found.count != 1 else { return found[0] }
        let hint = NearestName.of(name, among: all.map(\.name)).map { "; did you mean \($0)?" } ?? ""
        throw FieldError(field: name, value: "", rule: "is not a policy setting" + hint)
    }

    /// The possible values, or an empty list if there are too many to choose from.
    package var choices: [String] {
        switch kind {
        case .flag: ["true", "false"]
        case .choice(let options): options.map(\.value)
        case .number, .limit, .set, .dates, .country: []
        }
    }

    package var defaultValue: String { read(ClusterPolicy()) }

    package func value(in policy: ClusterPolicy) -> String { read(policy) }

    package func set(_ text: String, in policy: inout ClusterPolicy) throws(FieldError) {
        guard write(text, &policy) else { throw FieldError(field: name, value: text, rule: rule) }
    }

    /// Returns a value in the form in which it is stored. The word `default` stands for the default value.
    package func normalized(_ text: String) throws(FieldError) -> String {
        var policy = ClusterPolicy()
        if text != "default" { try set(text, in: &policy) }
        return read(policy)
    }
}

// MARK: - Kinds of values

extension PolicySetting {
    typealias Place<Value> = WritableKeyPath<ClusterPolicy, Value> & Sendable
    typealias Wording = (label: String, summary: String)

    /// `parse` receives the text's words, which are separated by commas or spaces.
    private init<Value>(
        _ name: String,
        _ place: any Place<Value>,
        _ wording: Wording,
        rule: String,
        kind: Kind,
        print: @escaping @Sendable (Value) -> String,
        parse: @escaping @Sendable ([String]) -> Value?
    ) {
        self.init(
            name: name,
            label: wording.label,
            summary: wording.summary,
            rule: rule,
            kind: kind,
            read: { print($0[keyPath: place]) },
            write: { text, policy in
                let words = text.split { $0 == "," || $0.isWhitespace }.map(String.init)
                guard let value = parse(words) else { return false }
                policy[keyPath: place] = value
                return true
            }
        )
    }

    static func flag(_ name: String, _ place: any Place<Bool>, _ wording: Wording) -> Self {
        Self(name, place, wording, rule: "must be true or false", kind: .flag) {
            "\($0)"
        } parse: {
            $0.count == 1 ? Bool($0[0].lowercased()) : nil
        }
    }

    static func number(
        _ name: String,
        _ place: any Place<Int>,
        _ range: ClosedRange<Int>,
        _ unit: String,
        _ wording: Wording
    ) -> Self {
        Self(name, place, wording, rule: rule(range), kind: .number(range, unit: unit)) {
            "\($0)"
        } parse: {
            integer($0, in: range)
        }
    }

    static func limit(
        _ name: String,
        _ place: any Place<Int?>,
        _ range: ClosedRange<Int>,
        _ unit: String,
        _ wording: Wording
    ) -> Self {
        Self(name, place, wording, rule: rule(range) + ", or \(unset)", kind: .limit(range, unit: unit)) {
            $0.map(String.init) ?? unset
        } parse: {
            isUnset($0) ? .some(nil) : integer($0, in: range).map { $0 }
        }
    }

    /// A duration in milliseconds that is entered in a larger unit, by default in hours.
    static func time(
        _ name: String,
        _ place: any Place<Int64>,
        _ range: ClosedRange<Int>,
        unit: (name: String, milliseconds: Int64) = ("hours", 3_600_000),
        _ wording: Wording
    ) -> Self {
        Self(name, place, wording, rule: rule(range), kind: .number(range, unit: unit.name)) {
            "\($0 / unit.milliseconds)"
        } parse: {
            integer($0, in: range).map { Int64($0) * unit.milliseconds }
        }
    }

    static func choice<Value: RawRepresentable<String> & Sendable>(
        _ name: String,
        _ place: any Place<Value>,
        _ options: [(value: Value, label: String)],
        _ wording: Wording
    ) -> Self {
        let values = options.map(\.value)
        let rule = "must be either " + values.map { "'\($0.rawValue)'" }.joined(separator: " or ")
        return Self(name, place, wording, rule: rule, kind: .choice(options.map { ($0.value.rawValue, $0.label) })) {
            $0.rawValue
        } parse: { words in
            values.first { words.map { $0.lowercased() } == [$0.rawValue.lowercased()] }
        }
    }

    static func dates(_ name: String, _ place: any Place<[String]>, _ wording: Wording) -> Self {
        let rule = "must be up to 1000 valid dates of the form 2026-12-24, or \(unset)"
        return Self(name, place, wording, rule: rule, kind: .dates) {
            list($0)
        } parse: { words in
            guard !isUnset(words) else { return [] }
            let isValid = words.count <= 1_000 && words.allSatisfy { Timestamp($0 + "T00:00:00Z") != nil }
            return isValid ? Set(words).sorted() : nil
        }
    }

    static func country(_ name: String, _ place: any Place<String>, _ wording: Wording) -> Self {
        Self(name, place, wording, rule: "must be a two-letter country code, such as GB", kind: .country) {
            $0
        } parse: {
            $0.count == 1 && $0[0].utf8.count == 2 && $0[0].utf8.allSatisfy(FieldText.isLetter)
                ? $0[0].uppercased() : nil
        }
    }

    /// A set of the roles that accounts can have.
    static func roles(_ name: String, _ place: any Place<Set<Role>>, _ wording: Wording) -> Self {
        let known = Role.allCases.filter { $0 != .subscriber }
        let rule = "must be any of \(list(known.map(\.rawValue))), or \(unset)"
        return Self(name, place, wording, rule: rule, kind: .set(known.map { ($0.rawValue, $0.words) })) {
            list(known.filter($0.contains).map(\.rawValue))
        } parse: { words in
            guard !isUnset(words) else { return [] }
            let roles = words.compactMap { word in known.first { $0.rawValue.lowercased() == word.lowercased() } }
            return roles.count == words.count ? Set(roles) : nil
        }
    }

    private static func rule(_ range: ClosedRange<Int>) -> String {
        "must be from \(range.lowerBound) to \(range.upperBound)"
    }

    private static func integer(_ words: [String], in range: ClosedRange<Int>) -> Int? {
        guard words.count == 1, let value = Int(words[0]), range.contains(value) else { return nil }
        return value
    }

    private static func isUnset(_ words: [String]) -> Bool { words.isEmpty || words.map { $0.lowercased() } == [unset] }

    private static func list(_ words: [String]) -> String { words.isEmpty ? unset : words.joined(separator: ", ") }
}
