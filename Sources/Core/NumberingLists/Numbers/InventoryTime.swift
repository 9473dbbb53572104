import Numbering

/// Parses dates and times as databases, spreadsheets and NPAC write them: `2024-01-31`, `2024-01-31 12:00:05`,
/// `20240131120005` and `31-Jan-2024`. This type also parses `1/31/2024 12:00` once the order of month and day is
/// known.
///
/// A time without a zone is treated as UTC, because an error of a few hours does not matter when recording how long a
/// number has been held.
struct InventoryTime {
    static let rule =
        "must be a date or time in 1970 or later, such as 2024-01-31 or 2024-01-31 12:00:05; reformat the column"

    /// The order of month and day, or `nil` if the sample dates were inconclusive or contradictory.
    private(set) var order: WrittenDay.Arrangement?

    /// The start of the year 9999, which databases use to mean "never".
    private static let never = Timestamp(millisecondsSinceEpoch: 253_370_764_800_000)

    /// Infers the order of month and day from dates whose day is greater than 12.
    mutating func learn(from texts: some Sequence<String>) {
        let orders = Set(texts.compactMap { WrittenDay($0)?.usualOrder })
        order = orders.count == 1 ? orders.first : nil
    }

    func read(_ text: String) -> Timestamp? {
        guard let text = standard(text) else { return nil }
        return Timestamp(typed: text, day: .beginning) ?? Timestamp(typed: text + "Z")
    }

    /// Parses an end date. Returns `nil` if the text is invalid, and `.some(nil)` for a date that means "never".
    func end(_ text: String) -> Timestamp?? {
        guard let time = read(text) else { return nil }
        return time >= Self.never ? .some(nil) : .some(time)
    }

    /// Whether a cell for an end date says that there is none. Databases write their first or last day for that.
    static func isNever(_ text: String) -> Bool {
        guard InventoryList.said(text) != nil else { return true }
        let written = InventoryTime(order: WrittenDay(text)?.usualOrder ?? .day).standard(text) ?? text
        guard let year = Int(written.prefix(4)), written.dropFirst(4).first == "-" else {
            // `#####` and `#N/A` stand for a date that a spreadsheet couldn't show.
            return !text.hasPrefix("#") && ["", "0", "na", "none", "never", "open"].contains(text.listKey)
        }
        return year < 1970 || year >= 2099 || year <= 2001 && written.dropFirst(4).hasPrefix("-01-01")
    }

    /// Returns every day that a cell can mean, even with a short year or an unknown order of month and day.
    static func possibleDays(_ text: String) -> [Timestamp] {
        guard (6...40).contains(text.utf8.count) else { return [] }
        return [text, withCentury(text)].compactMap(\.self).flatMap { text in
            [WrittenDay.Arrangement.month, .day].compactMap { InventoryTime(order: $0).standard(text)?.prefix(10) }
        }
        .filter { $0.hasPrefix("19") || $0.hasPrefix("20") }.compactMap { Timestamp(typed: $0, day: .beginning) }
    }

    /// Rewrites a date such as `3/25/27` as `WrittenDay` reads it. Returns `nil` for any other text.
    static func withCentury(_ text: String) -> String? {
        let parts = text.prefix { $0 != " " }.split { "/.-年月日".contains($0) }
        guard parts.count == 3, WrittenDay(text) == nil else { return nil }
        let century = parts[0].count > 2 || parts[2].count != 2 ? "" : parts[2] < "70" ? "20" : "19"
        return "\(parts[0])/\(parts[1])/\(century)\(parts[2])"
    }

    /// Converts a recognized format to ISO 8601 and returns other text unchanged. Returns `nil` for an ambiguous date.
    func standard(_ text: String) -> String? {
        if let day = WrittenDay(text) { return day.text(order) }
        let digits = Array(text.utf8)
        guard digits.count == 8 || digits.count == 14, digits.allSatisfy({ (0x30...0x39).contains($0) }) else {
            return text
        }
        let part = { (range: Range<Int>) in String(decoding: digits[range], as: UTF8.self) }
        let day = "\(part(0..<4))-\(part(4..<6))-\(part(6..<8))"
        return digits.count == 8 ? day : day + "T\(part(8..<10)):\(part(10..<12)):\(part(12..<14))"
    }
}
