import Formats
import Numbering

/// The columns that have the area code and CO code of a number which is spread over several columns, as in `cc,ac,sn`.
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

    let places: [Int]
    /// The headings under which this layout has the country code.
    let countryNames: Set<String>

    /// Returns the names for the column of the last digits, in the layouts whose other columns the table has.
    static func lastNames(_ places: ColumnPlaces) -> Set<String> {
        Set(layouts.filter { !places.find($0.country.union($0.middle[0])).isEmpty }.flatMap(\.last))
    }

    /// Finds the columns that belong to the number column at `last`, and marks them as used.
    init?(before last: Int, _ places: inout ColumnPlaces) {
        let name = places.name(last).listKey
        guard let layout = Self.layouts.first(where: { $0.last.contains(name) }) else { return nil }
        (self.places, countryNames) = (layout.middle.compactMap { places.takeFirst($0) }, layout.country)
    }

    /// Puts the leading digits before `text`, unless it already has them. `code` is the row's calling code.
    func whole(_ text: String, code: UInt16?, in record: CSVRecord, _ places: ColumnPlaces) -> String {
        let area: String = self.places.map { places.word($0, record) }.joined()
        guard text.first?.isNumber == true else { return text }
        guard code ?? 1 == 1 else { return area + text }
        let national: String = text.count { $0.isNumber || $0.isLetter } < 10 ? area + text : text
        // An NXX column means +1, whatever the home country is.
        return self.places.count == 2 ? (national.hasPrefix("1") ? "+" : "+1") + national : national
    }
}
