import Formats
import Numbering

/// Reads a table as a kind of list: it finds the columns, expands the ranges, and stops at its limit.
///
/// Imports, migrations and lists all use it, for uploads and for files.
package struct ListReader<List: NumberingList> {
    package enum Limit {
        /// All rows count, with their ranges expanded, because they are kept in memory.
        case rows(Int)
        case numbersInRanges(Int)

        var count: Int {
            switch self {
            case .rows(let count), .numbersInRanges(let count): count
            }
        }
    }

    package let list: List
    package private(set) var rows: TableRows
    /// How the rows so far were read.
    package private(set) var examples: ReadingExamples
    private let reader: NumberReader
    /// Asking the list for these would copy them for each row.
    private let places: ColumnPlaces
    private let numbers: NumberColumns?
    private var limit: Limit
    private var count: Int = 0
    /// What is left of the current range.
    private var range: AnyIterator<CSVRecord>?
    private let blocks: CountryBlockList?

    /// Throws a `ListProblem`, a `TableProblem` or the source's error, and so does `next`.
    package init(_ table: TableRows, limit: Limit, mapping: ColumnMapping) throws {
        (rows, self.limit) = (table, limit)
        // Only a late row may show whether the month comes first in dates.
        var sampleSize = 10 * TableRows.sampleSize
        if case .rows(let most) = limit { sampleSize = min(sampleSize, max(most, 1)) }
        var sample = try rows.peek(sampleSize)
        let header = rows.reader.header ?? CSVHeader([])
        sample.removeAll { Self.repeats(header, $0) }
        do throws(FieldError) {
            list = try List(header, mapping: mapping, firstRecords: sample)
        } catch {
            throw ListProblem.heading(error, line: rows.reader.headingLine ?? sample.first?.line ?? 1)
        }
        (blocks, reader) = (list as? CountryBlockList, mapping.reader)
        (places, numbers) = (list.places, list.numberColumns)
        examples = ReadingExamples(columns: list.subjectColumns)
    }

    /// Saves the work for examples that nobody will see.
    package mutating func dropExamples() { examples = ReadingExamples(columns: []) }

    /// Returns the next row, or `nil` at the end. A range has one row for each of its numbers.
    package mutating func next() throws -> CSVRecord? {
        if let record = range?.next() { return record }
        while var record = try rows.next() {
            if Self.repeats(places.header, record) { continue }
            list.complete(&record)
            let parts: (count: Int, rows: AnyIterator<CSVRecord>)? = parts(of: record)
            try admit(record, rangeSize: parts?.count)
            range = parts?.rows
            let first: CSVRecord = range?.next() ?? record
            if examples.lacks(record), places.fits(first), let subject = list.subject(of: first, reader) {
                examples.add(record, as: subject, count: parts?.count ?? 1)
            }
            return first
        }
        return nil
    }

    /// Returns a row for each number or block of a row that has several. The rows keep the line number.
    private func parts(of record: CSVRecord) -> (count: Int, rows: AnyIterator<CSVRecord>)? {
        if let parts = blocks?.parts(of: record) { return (parts.count, AnyIterator(parts.makeIterator())) }
        guard record.problem == nil, places.fits(record), let ranges = numbers?.ranges(in: record, places), let numbers
        else { return nil }
        let rows = ranges.joined().lazy.map { numbers.record(record, for: $0) }
        return (ranges.reduce(0) { $0 + $1.count }, AnyIterator(rows.makeIterator()))
    }

    private mutating func admit(_ record: CSVRecord, rangeSize: Int?) throws(ListProblem) {
        switch limit {
        case .rows(var most):
            guard !Reading.isAbandoned else { throw .table(.abandoned) }
            if record.fields.count > 200 { most = min(most, TableRows.cellLimit / record.fields.count) }
            (limit, count) = (.rows(most), count + (rangeSize ?? 1))
            guard count <= most else { throw .tooManyRows(limit: most) }
        case .numbersInRanges(let most):
            count += rangeSize ?? 0
            guard count <= most else { throw .tooManyRows(limit: most) }
        }
    }

    /// Whether a row is the header row again, which a report has on every page.
    private static func repeats(_ header: CSVHeader, _ record: CSVRecord) -> Bool {
        List.isAboutNumbers
            && record.fields.elementsEqual(header.columns) { $0.utf8.count == $1.utf8.count && $0.lowercased() == $1 }
    }
}
