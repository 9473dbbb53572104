/// What a plain field accepts. Every value is kept as text, in one spelling.
package enum FieldType: Hashable, Sendable {
    case text(limit: Int)
    case lines(limit: Int)
    case digits(count: Int)
    /// Digits and capital letters.
    case code(count: Int)
    case number
    case yesOrNo
    case choice([String])

    /// The values of a menu, or none if the value is typed.
    package var choices: [String] {
        switch self {
        case .choice(let choices): choices
        case .yesOrNo: ["yes", "no"]
        case .text, .lines, .digits, .code, .number: []
        }
    }

    /// The length that all values have, if there is one.
    package var width: Int? {
        switch self {
        case .digits(let count), .code(let count): count
        case .text, .lines, .number, .yesOrNo, .choice: nil
        }
    }

    /// Returns the value to store, which is `nil` for an empty text.
    func value(of text: String, field: String) throws(FieldError) -> String? {
        guard !text.isEmpty else { return nil }
        let rule: String
        switch self {
        case .text(let limit), .lines(let limit):
            guard
                let problem = FieldText.problem(in: text, length: 0...limit, allowsLines: self == .lines(limit: limit))
            else { return text }
            rule = problem
        case .digits(let count):
            if case let code = FieldText.code(text), FieldText.isDigits(code, count: count) { return code }
            rule = "must be \(count) digits"
        case .code(let count):
            if case let code = FieldText.code(text), FieldText.isCode(code, count: count) { return code }
            rule = "must be \(count) digits or capital letters"
        case .number:
            if let number = Self.decimal(text) { return number }
            rule = "must be a number of up to 15 digits without commas, such as 1200 or -3.5"
        case .yesOrNo:
            if ["yes", "y", "true", "1"].contains(text.lowercased()) { return "yes" }
            if ["no", "n", "false", "0"].contains(text.lowercased()) { return "no" }
            rule = "must be yes or no"
        case .choice(let choices):
            if choices.contains(text) { return text }
            if let choice = choices.first(where: { $0.lowercased() == text.lowercased() }) { return choice }
            rule = "must be one of " + choices.joined(separator: ", ")
        }
        throw FieldError(field: field, value: text, rule: rule)
    }

    /// Drops needless zeros. A comma is refused, because it means something else in each country.
    private static func decimal(_ text: String) -> String? {
        let sign = text.prefix(text.first == "-" || text.first == "+" ? 1 : 0)
        let parts = text.dropFirst(sign.count).split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count <= 2, parts.last != "", parts.allSatisfy({ $0.utf8.allSatisfy(FieldText.isDigit) }) else {
            return nil
        }
        let whole = String(parts[0].drop { $0 == "0" })
        var fraction = parts.count == 2 ? String(parts[1]) : ""
        while fraction.last == "0" { fraction.removeLast() }
        guard whole.count + fraction.count <= 15 else { return nil }
        let size = (whole.isEmpty ? "0" : whole) + (fraction.isEmpty ? "" : ".\(fraction)")
        return sign == "-" && size != "0" ? "-\(size)" : size
    }
}
