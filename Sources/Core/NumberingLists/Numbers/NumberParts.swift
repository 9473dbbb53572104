import Formats

/// The columns that have the leading digits of a number which is spread over several columns, as in `cc,ac,sn`.
struct NumberParts: Hashable, Sendable {
    /// What a mapping shows such a column as.
    static let target = "number_part"

    private typealias Layout = (country: Set<String>, middle: [Set<String>], last: Set<String>)

    private static let layouts: [Layout] = [
        (["cc", "countrycode"], [["ac", "areacode"]], ["sn", "subscribernumber"]),
        ([], [["npa", "areacode"], ["nxx"]], ["line", "linenumber", "xxxx"]),
        (["destinationprefix"], [["destinationareacode"]], ["destinationnumber"]),
    ]

    /// The names that mark a header row as having such columns.
    static let columnNames: Set<String> = ["sn", "npa"]

    private let country: Int?
    private let middle: [Int]

    var places: [Int] { (country.map { [$0] } ?? []) + middle }

    /// Returns the names for the column of the last digits, in the layouts whose other columns the table has.
    static func lastNames(_ places: ColumnPlaces) -> Set<String> {
        Set(layouts.filter { !places.find($0.country.union($0.middle[0])).isEmpty }.flatMap(\.last))
    }

    /// Finds the columns that belong to the number column at `last`, and marks them as used.
    init?(before last: Int, _ places: inout ColumnPlaces) {
        let name = ColumnPlaces.plainName(places.name(last))
        guard let layout = Self.layouts.first(where: { $0.last.contains(name) }) else { return nil }
        country = places.takeFirst(layout.country)
        middle = layout.middle.compactMap { places.takeFirst($0) }
    }

    /// Puts the leading digits before `text`, unless it already has them.
    func whole(_ text: String, in record: CSVRecord, _ places: ColumnPlaces) -> String {
        guard text.first?.isNumber == true else { return text }
        let written = places.word(country, record)
        let code = written.filter(\.isNumber)
        let area = middle.map { places.word($0, record) }.joined()
        // Without its code, a number in `GB` would pass for a North American one. The mark makes it invalid.
        if code.isEmpty, !["", "US", "USA", "CA"].contains(written.uppercased()) {
            return "\(written)? " + area + text
        }
        let length = text.count { $0.isNumber || $0.isLetter }
        if code.isEmpty || code == "1" {
            let national = length < 10 ? area + text : text
            // A country column or an NXX column means +1, whatever the home country is.
            guard !written.isEmpty || middle.count == 2 else { return national }
            return (national.hasPrefix("1") ? "+" : "+1") + national
        }
        return area.isEmpty && length > 10 && text.hasPrefix(code) ? "+" + text : "+" + code + area + text
    }
}
