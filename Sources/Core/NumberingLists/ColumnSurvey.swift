import Formats
import Numbering

/// Decides whether a list of numbers can be imported although it has columns that may be the status.
///
/// A value that is not recognized is harmless only if every row has it, so the survey must see the whole file before any
/// row is imported.
public struct ColumnSurvey: Sendable {
    /// A column that is ignored although some of its values are not recognized.
    public struct Warning: Hashable, Sendable {
        public let text: String
        /// The error for a part of a file, if the column is acceptable only because every row has the same value.
        public let problemOfPart: FieldError?
    }

    private let places: ColumnPlaces
    private let status: StatusColumn
    private let number: Int
    private var suspects: [SuspectColumn]

    /// Returns `nil` if no ignored column may be the status.
    init?(_ places: ColumnPlaces, _ status: StatusColumn, _ numbers: NumberColumns) {
        let suspects = status.place == nil ? places.unmapped.compactMap { SuspectColumn($0, places) } : []
        guard !suspects.isEmpty else { return nil }
        (self.places, self.status, number, self.suspects) = (places, status, numbers.first, suspects)
    }

    /// Throws if the row shows that a column may be the status.
    public mutating func add(_ record: CSVRecord) throws(FieldError) {
        // A row without a number, such as a total, is not imported and has no status.
        guard record.problem == nil, places.wordIfPresent(number, record).count(where: \.isNumber) >= 4 else { return }
        for index in suspects.indices {
            let place = suspects[index].place
            let (cell, state) = (places.wordIfPresent(place, record), status.state(at: place, in: record, places))
            guard suspects[index].accepts(cell, state) else { throw StatusColumn.doubt(about: places.name(place)) }
        }
    }

    /// Throws if the rows as a whole raise a doubt that stops the import.
    public func finish() throws(FieldError) {}

    public var warnings: [Warning] {
        suspects.compactMap { suspect in
            guard let unknown = suspect.unknown else { return nil }
            let (name, value) = (places.name(suspect.place), excerpt(unknown))
            let finding =
                suspect.mustBeUniform
                ? "has the unrecognized value '\(value)' in every row" : "has unrecognized values, such as '\(value)'"
            return Warning(
                text: "The column '\(excerpt(name))' \(finding). It is ignored, and every number counts as "
                    + "assigned.",
                problemOfPart: suspect.mustBeUniform ? StatusColumn.doubt(about: name) : nil
            )
        }
    }
}
