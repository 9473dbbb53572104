/// A date in a local or program-specific format, such as `3/5/2019`, `05.03.2019`, `2019/3/5`, `5-Mar-2019` or
/// `March 5, 2019`. The date may be followed by a time of day.
struct WrittenDay {
    /// Which component comes first in an all-numeric date that ends with the year.
    enum Arrangement {
        case month
        case day
    }

    private let year: Substring
    /// The month and day in the order they were written. A month name is converted to its number.
    private let parts: (Int, Int)
    /// The text after the date.
    private let rest: Substring
    /// The order implied by the format, or `nil` if it must be inferred from the table's dates.
    private let order: Arrangement?
    /// The order of day and month in this date's table, if a component above 12 reveals it. The value is `nil` if the
    /// order can't be inferred.
    let usualOrder: Arrangement?

    private static let weekdays = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"]
    private static let months = [
        "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
        "december",
    ]

    /// Parses a date, or returns `nil` if the format is not recognized.
    init?(_ text: String) {
        var rest = text[...]
        // Skip the weekday in "Thu, 30 Jul 2015".
        let word = rest.prefix(while: \.isLetter)
        if word.count >= 3, Self.weekdays.contains(where: { $0.hasPrefix(word.lowercased()) }) {
            rest = rest.dropFirst(word.count).drop { $0 == "," || $0 == " " }
        }
        guard let first = Self.part(&rest), let mark = Self.mark(&rest), let second = Self.part(&rest),
            Self.mark(&rest) != nil, let third = Self.part(&rest)
        else { return nil }
        let isYearFirst = first.utf8.count == 4 && Int(first) != nil
        let numbers = isYearFirst ? (second, third) : (first, second)
        guard let one = Self.number(numbers.0), let other = Self.number(numbers.1) else { return nil }
        year = isYearFirst ? first : third
        guard year.utf8.count == 4, Int(year) != nil else { return nil }
        parts = (one, other)
        self.rest = rest
        if isYearFirst || Int(numbers.0) == nil {
            (order, usualOrder) = (.month, nil)
        } else if Int(numbers.1) == nil || mark == "." {
            (order, usualOrder) = (.day, nil)
        } else {
            (order, usualOrder) = (nil, one > 12 ? .day : other > 12 ? .month : nil)
        }
    }

    /// Returns the date in ISO 8601 format followed by the remaining text, or `nil` if the date is ambiguous. `usual`
    /// is the order inferred from the table's other dates.
    func text(_ usual: Arrangement?) -> String? {
        guard let order = order ?? usual ?? (parts.0 == parts.1 ? .day : nil) else { return nil }
        let (month, day) = order == .day ? (parts.1, parts.0) : (parts.0, parts.1)
        let twoDigits = { (number: Int) in number < 10 ? "0\(number)" : "\(number)" }
        return "\(year)-\(twoDigits(month))-\(twoDigits(day))" + time
    }

    /// The text after the date, with a two-digit hour on the 24-hour clock. Spreadsheets write `9:05` and `2:05 PM`.
    private var time: String {
        let digits = rest.dropFirst().prefix(while: \.isNumber)
        guard rest.first == " ", digits.utf8.count <= 2, var hour = Int(digits) else { return String(rest) }
        var minutes = rest.dropFirst(1 + digits.count)
        let half = minutes.suffix(2).uppercased()
        if half == "AM" || half == "PM", (1...12).contains(hour) {
            hour = hour % 12 + (half == "PM" ? 12 : 0)
            minutes = minutes.dropLast(minutes.dropLast(2).last?.isWhitespace == true ? 3 : 2)
        }
        return (hour < 10 ? " 0\(hour)" : " \(hour)") + minutes
    }

    // MARK: - Parts

    /// Consumes a run of digits or a run of letters.
    private static func part(_ text: inout Substring) -> Substring? {
        let isNumber = text.first?.isNumber ?? false
        let part = text.prefix { $0.isASCII && (isNumber ? $0.isNumber : $0.isLetter) }
        text = text.dropFirst(part.count)
        return part.isEmpty || part.utf8.count > 9 ? nil : part
    }

    private static func mark(_ text: inout Substring) -> Character? {
        guard let mark = text.first, "/.- ,".contains(mark) else { return nil }
        text = text.dropFirst()
        // Skip the space after a comma, as in "March 5, 2019".
        if mark == ",", text.first == " " { text = text.dropFirst() }
        return mark
    }

    /// Parses a day or month. A month may be a name, or an abbreviation of at least three letters.
    private static func number(_ part: Substring) -> Int? {
        if let number = Int(part) { return part.utf8.count <= 2 ? number : nil }
        let name = part.lowercased()
        guard name.utf8.count >= 3 else { return nil }
        return months.firstIndex { $0.hasPrefix(name) }.map { $0 + 1 }
    }
}
