import Formats
import Numbering

/// A list that is parsed entirely into memory.
public struct ListTable<List: NumberingList>: Sendable {
    public let list: List
    /// The records, excluding the header row and blank lines. A range has one record for each of its numbers.
    public private(set) var records: [CSVRecord]
    /// The line number of the header row, or `nil` if the table has none.
    public let headingLine: Int?

    /// The same table with each record's index in place of its line number, to tell the numbers of a range apart.
    public var indexed: ListTable {
        var table = self
        for index in records.indices { table.records[index].line = index }
        return table
    }

    /// Parses a complete table.
    ///
    /// - Parameters:
    ///   - bytes: The table's contents.
    ///   - firstLine: The line number at which `bytes` starts, if the table is part of a larger file.
    ///   - limit: The maximum number of records. A table with more than 200 columns can have 4,000,000 cells.
    ///   - mapping: What the user says about the columns and status values.
    /// - Throws: A `ListProblem` if the input is not a table, has an invalid header, or exceeds `limit`.
    public init(_ bytes: [UInt8], firstLine: Int = 1, limit: Int = 1_000_000, mapping: ColumnMapping = ColumnMapping())
        throws(ListProblem)
    {
        var records: [CSVRecord] = []
        var (limit, isTooLong) = (limit, false)
        let add = { (record: CSVRecord) in
            if record.isEmpty { return }
            // Every cell takes memory, even if it is empty, and a range copies its row for each number.
            if record.fields.count > 200 { limit = min(limit, 4_000_000 / record.fields.count) }
            if records.count < limit { records.append(record) } else { isTooLong = true }
        }
        var reader = TableReader(List.vocabulary(mapping), firstLine: firstLine)
        do throws(TableProblem) {
            try reader.read(bytes, add)
            try reader.finish(add)
        } catch {
            throw .table(error)
        }
        guard !isTooLong else { throw .tooManyRows(limit: limit) }
        do throws(FieldError) {
            list = try List(reader.header ?? CSVHeader([]), mapping: mapping, firstRecords: records)
        } catch {
            throw .heading(error, line: reader.headingLine ?? firstLine)
        }
        var rows: [CSVRecord] = []
        for record in records {
            let range = list.expanded(record)
            guard rows.count + (range?.count ?? 1) <= limit else { throw .tooManyRows(limit: limit) }
            if let range { rows += range } else { rows.append(record) }
        }
        self.records = rows
        headingLine = reader.headingLine
    }
}

/// The reason an input cannot be read as the requested kind of list.
public enum ListProblem: Error, Hashable, Sendable, CustomStringConvertible {
    case table(TableProblem)
    /// A required column is missing, or a column is ambiguous.
    case heading(FieldError, line: Int)
    case tooManyRows(limit: Int)

    public var description: String {
        switch self {
        case .table(let problem): problem.description
        case .heading(let error, let line): "line \(line): \(error.field) \(error.rule)"
        case .tooManyRows(let limit): "it has more than \(limit) rows"
        }
    }
}
