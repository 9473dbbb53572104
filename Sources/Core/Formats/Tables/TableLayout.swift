/// A table's delimiter and header row, detected from the start of the file.
struct TableLayout {
    private(set) var separator = UInt8(ascii: ",")
    private(set) var header = CSVHeader([])
    private(set) var headingLine: Int?
    /// The byte offset of the header row, or of the first record if there is no header.
    private(set) var start = 0
    private(set) var startLine: Int

    /// The number of lines searched for the header, after leading blank lines. Reports often start with a short title.
    private static let lineCount = 20
    static let separators = [UInt8(ascii: ","), UInt8(ascii: ";"), 0x09, UInt8(ascii: "|")]

    /// Detects the layout. `isWhole` indicates that `text` is the entire table rather than only its start.
    init(_ text: [UInt8], _ vocabulary: TableVocabulary, isWhole: Bool) throws(TableProblem) {
        startLine = 1
        var separators = vocabulary.otherSeparators + Self.separators
        if let separator = Self.namedSeparator(text) {
            separators = [separator]
            skip(1, of: text)
        }
        while let end = Self.end(ofLineAt: start, in: text[...]), text[start..<end].allSatisfy({ $0 <= 0x20 }) {
            skip(1, of: text)
        }
        guard text[start...].contains(where: { $0 > 0x20 }) else { throw .empty }
        // Ignore the last line, which may be truncated, unless the input is complete.
        let lines = Self.lines(text[start...], isWhole: isWhole)
        guard !lines.isEmpty else { throw .lineTooLong(line: startLine) }
        let candidates = separators.map { Candidate($0, lines, vocabulary, firstLine: startLine) }
        if let best = candidates.max(by: { $0.weight < $1.weight }), let heading = best.heading,
            !best.hasRecords(of: vocabulary, before: heading), !best.isChance(heading, vocabulary)
        {
            guard heading.fields.count <= TableReader.maximumColumns else {
                throw .tooManyColumns(heading.fields.count, line: heading.line)
            }
            separator = best.separator
            header = CSVHeader(heading)
            headingLine = heading.line
        } else if let best = candidates.flatMap({ $0.shapes(vocabulary) }).max(by: { $0.weight < $1.weight }) {
            (separator, header) = (best.separator, CSVHeader(best.columns))
        } else if let cells = vocabulary.numberCells, !Self.isBinary(lines),
            let best = candidates.max(by: { cells.weight(of: $0.records) < cells.weight(of: $1.records) })
        {
            let heading: CSVRecord? = cells.heading(among: best.records)
            let records: [CSVRecord] = Candidate.records(Array(text[start...]), best.separator, firstLine: startLine)
            (separator, headingLine) = (best.separator, heading?.line)
            header = CSVHeader(cells.columns(under: heading, in: records))
        } else {
            throw Self.problem(candidates.flatMap(\.records), lines)
        }
        if let headingLine { skip(headingLine - startLine, of: text) }
    }

    /// A control character with a code below 0x09 (tab) indicates a binary file.
    private static func isBinary(_ lines: [UInt8]) -> Bool { lines.contains { $0 < 0x09 } }

    /// Returns the error that explains why no header row was found.
    private static func problem(_ records: [CSVRecord], _ lines: [UInt8]) -> TableProblem {
        if isBinary(lines) { return .notText }
        if let wide = records.first(where: { $0.fields.count > TableReader.maximumColumns }) {
            return .tooManyColumns(wide.fields.count, line: wide.line)
        }
        let first = records.first { !$0.isEmpty }
        if let first, first.problem == .tooLong { return .lineTooLong(line: first.line) }
        return .noHeading(line: first?.line ?? 1, text: excerpt(first?.fields ?? []))
    }

    /// Returns the delimiter declared by a first line such as `sep=;`, a spreadsheet convention.
    private static func namedSeparator(_ text: [UInt8]) -> UInt8? {
        let line = text.prefix(8).prefix { $0 != 0x0A && $0 != 0x0D }
        guard line.count == 5, String(decoding: line.dropLast(), as: UTF8.self).lowercased() == "sep=",
            let separator = line.last, separator < 0x80, separator != UInt8(ascii: "\"")
        else { return nil }
        return separator
    }

    /// Returns up to `lineCount` complete lines. An unterminated last line is included only if `isWhole` is true.
    private static func lines(_ text: ArraySlice<UInt8>, isWhole: Bool) -> [UInt8] {
        var end = text.startIndex
        for _ in 0..<lineCount {
            guard let next = self.end(ofLineAt: end, in: text) else { return Array(isWhole ? text : text[..<end]) }
            end = next
        }
        return Array(text[..<end])
    }

    /// Returns the index after the next line break, or `nil` if there is none.
    private static func end(ofLineAt start: Int, in text: ArraySlice<UInt8>) -> Int? {
        guard let end = text[start...].firstIndex(where: { $0 == 0x0A || $0 == 0x0D }) else { return nil }
        return text[end...].starts(with: [0x0D, 0x0A]) ? end + 2 : end + 1
    }

    /// Advances `start` by `count` lines.
    private mutating func skip(_ count: Int, of text: [UInt8]) {
        for _ in 0..<count { start = Self.end(ofLineAt: start, in: text[...]) ?? text.count }
        startLine += count
    }

    private static func excerpt(_ fields: [String]) -> String {
        let text = fields.joined(separator: " ")
        return text.count > 60 ? String(text.prefix(60)) + "..." : text
    }
}

/// The first lines of the table, parsed with one candidate delimiter.
private struct Candidate {
    let separator: UInt8
    let records: [CSVRecord]
    /// The record with the most recognized column names. If several records have equally many, the earliest record is
    /// used.
    private(set) var heading: CSVRecord?
    private var known = 0

    init(_ separator: UInt8, _ lines: [UInt8], _ vocabulary: TableVocabulary, firstLine: Int) {
        self.separator = separator
        records = Self.records(lines, separator, firstLine: firstLine)
        for record in records where record.problem == nil && !record.fields.contains(where: Self.isTelephoneNumber) {
            let count = record.fields.count(where: vocabulary.knows)
            // One cell of a data row can equal a column's name by chance.
            if count == 1, vocabulary.columnsOfRow?(record.fields) != nil { continue }
            if count == 1, vocabulary.numberCells?.isRow(record) == true { continue }
            let mayBeUsable = record.fields.count <= TableReader.maximumColumns
            let rank = count == 0 ? 0 : 2 * count + (mayBeUsable && vocabulary.isUsable(record.fields) ? 1 : 0)
            if rank > known { (heading, known) = (record, rank) }
        }
    }

    static func records(_ text: [UInt8], _ separator: UInt8, firstLine: Int) -> [CSVRecord] {
        var (reader, records): (CSVReader, [CSVRecord]) = (CSVReader(separator: separator, firstLine: firstLine), [])
        reader.read(text) { records.append($0) }
        reader.finish { records.append($0) }
        return records
    }

    /// Whether a row with one known word is a title or a row of data after all.
    func isChance(_ heading: CSVRecord, _ vocabulary: TableVocabulary) -> Bool {
        guard let cells = vocabulary.numberCells, heading.fields.count(where: vocabulary.knows) == 1 else {
            return false
        }
        let namesNumbers: Bool = cells.chosenCell(heading).map(vocabulary.knows) ?? vocabulary.isUsable(heading.fields)
        if let other = cells.heading(among: records), other.line > heading.line {
            return !namesNumbers || other.fields.count > heading.fields.count
        }
        return !namesNumbers && records.contains { $0.line < heading.line && cells.hasChosenNumber($0) }
    }

    /// A row with a telephone number is data or part of a letterhead, as in `Phone,212-555-0123`.
    private static func isTelephoneNumber(_ field: String) -> Bool {
        field.count(where: \.isNumber) >= 10 && field.allSatisfy { $0.isNumber || "+-(). ".contains($0) }
    }

    /// Ranks this delimiter by the number of recognized columns, and then by the total number of columns.
    var weight: (Int, Int) { (known, heading?.fields.count ?? 0) }

    /// Returns the columns that each row would have without a header, ranked by whether the delimiter splits the row
    /// at all, and then by how many rows agree.
    func shapes(_ vocabulary: TableVocabulary) -> [(separator: UInt8, columns: [String], weight: (Int, Int))] {
        let rows = records.compactMap(vocabulary.columns)
        return rows.map { columns in (separator, columns, (min(columns.count, 2), rows.count { $0 == columns })) }
    }

    /// Whether data rows precede `heading`, in which case `heading` is a data row that only resembles a header.
    func hasRecords(of vocabulary: TableVocabulary, before heading: CSVRecord) -> Bool {
        records.contains { $0.line < heading.line && !$0.isEmpty && vocabulary.columns(of: $0) != nil }
    }
}
