import Formats
import Numbering

extension ColumnPlaces {
    /// Like `take`, for the column of a field that the list must have.
    mutating func require(_ candidates: Set<String>, as field: String, advice: String = "") throws(FieldError) -> Int {
        guard let place = try take(candidates) else {
            throw FieldError(
                field: field,
                value: "",
                rule: "is missing: the header row must include this column" + advice
            )
        }
        return place
    }

    /// Parses a cell with `read`. Returns `nil` if the column is missing or the cell is empty.
    func value<Value>(_ place: Int?, _ record: CSVRecord, _ rule: String, _ read: (String) -> Value?) throws(FieldError)
        -> Value?
    {
        guard let place, case let word = word(place, record), !word.isEmpty else { return nil }
        guard let value = read(word) else { throw problem(place, record, rule) }
        return value
    }
}
