import Formats
import Numbering

/// Reads a list of telephone numbers as people write it, and expands its ranges.
///
/// The results are the numbers as they were written, in order. The caller parses them, and so decides whether an
/// invalid number fails the whole list. A range that ends before it starts is returned as it was written,
/// because it may be a number with an extension.
public enum NumberTexts {
    package enum Problem: Error, Hashable, Sendable, CustomStringConvertible {
        case tooMany(limit: Int)
        /// A range or a header row is invalid. The line is `nil` for a list that has no lines.
        case invalid(FieldError, line: Int?)
        /// The rows have several numbers each, and nothing says which are meant or whether they are ranges.
        case unclearColumns(line: Int)
        /// The text is a table, and no heading says which of these columns has the numbers.
        case whichColumn([NumberGrid.Column])
        /// These unused columns have to be chosen or ignored first.
        case doubts([ColumnDoubt])
        case notText
        case abandoned

        /// Whether choosing a column may solve the problem.
        package var isAboutColumns: Bool {
            switch self {
            case .whichColumn, .unclearColumns, .doubts: true
            case .invalid(let error, _): error.field != NumberField.number.name || error.value.isEmpty
            case .tooMany, .notText, .abandoned: false
            }
        }

        package var description: String {
            switch self {
            case .tooMany(let limit): "it has more than \(limit) numbers"
            case .invalid(let error, let line): (line.map { "line \($0): " } ?? "") + error.sentence
            case .unclearColumns(let line):
                "line \(line) has numbers in several columns; add a header row with From and To if they are ranges, "
                    + "or with Number above the column to use"
            case .whichColumn(let columns):
                (columns.count > 1 ? "it has numbers in several columns" : "no column clearly has your numbers")
                    + "; choose the column to use"
                    + (columns.isEmpty ? "" : ": " + columns.map(\.description).joined(separator: " or "))
            case .doubts(let doubts): doubts.prefix(10).map(\.error.sentence).joined(separator: ". Also, ")
            case .abandoned: TableProblem.abandoned.description
            case .notText: TableProblem.notText.description
            }
        }
    }

    /// Reads a table with a number column or From and To columns, or a list that is separated by line breaks, commas,
    /// semicolons or tabs. `limit` is the maximum count of numbers.
    ///
    /// The numbers of a table never come from more than one column. `doubt` is called with a sentence if that
    /// column has an unknown heading, and was chosen as the only one with numbers.
    package static func read(
        _ text: String,
        limit: Int,
        mapping: ColumnMapping = ColumnMapping(),
        doubt: (String) -> Void = { _ in }
    ) throws(Problem) -> [String] {
        let (rows, reader) = try NumberRows.all(in: text, limit: limit, mapping: mapping)
        if let sentence = reader.doubt { doubt(sentence) }
        return rows.map(\.text)
    }

    /// Expands the ranges among separate entries, such as the arguments of a command or the elements of a JSON array.
    package static func expand(_ texts: [String], limit: Int) throws(Problem) -> [String] {
        try expand(cells: joiningRanges(texts.flatMap(wholeNumbers)).map { (nil, $0) }, limit: limit).map(\.text)
    }

    /// Whether the start of a sheet holds a list of numbers, as opposed to a cover page or instructions.
    public static func isList(_ beginning: [UInt8]) -> Bool {
        let rows = rows(of: String(decoding: beginning, as: UTF8.self))
        let lines = rows.filter { $0.cells.contains(where: isNumber) }
        // A cover page may have the telephone number of a contact, next to its label.
        return lines.count > 2 || lines.contains { $0.cells.first.map(isNumber) ?? false }
            || (!lines.isEmpty && NumberColumnList.isList(beginning))
    }

    static func expand(cells: [Entry], limit: Int) throws(Problem) -> [Entry] {
        var entries: [Entry] = []
        for (line, text) in cells {
            let range: NumberRange?
            do throws(NumberRange.Problem) {
                range = try NumberRange(text)
            } catch {
                guard error == .backward else {
                    throw .invalid(FieldError(field: "number", value: text, rule: error.rule), line: line)
                }
                range = nil
            }
            guard entries.count + (range?.count ?? 1) <= limit else { throw .tooMany(limit: limit) }
            if let range { entries += range.map { (line, $0) } } else { entries.append((line, text)) }
        }
        return entries
    }

    // MARK: - Plain lists

    typealias Entry = (line: Int?, text: String)
    typealias Row = (line: Int, cells: [String], hasTab: Bool, isSpaced: Bool)

    /// Returns the numbers and ranges of a plain list.
    static func cells(ofPlain text: String) throws(Problem) -> [Entry] {
        let rows = rows(of: text)
        if let line = unclearLine(rows) { throw .unclearColumns(line: line) }
        var cells: [Entry] = []
        for row in rows {
            guard !Reading.isAbandoned else { throw .abandoned }
            for cell in row.cells where cell.contains(where: \.isNumber) {
                do throws(FieldError) {
                    if let text = try DialPlanText(cell).entry(for: cell) { cells.append((row.line, text)) }
                } catch {
                    throw .invalid(error, line: row.line)
                }
            }
        }
        return cells
    }

    static func rows(of text: String) -> [Row] {
        text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated().compactMap {
            index,
            line in
            let pieces = line.split { $0 == "," || $0 == ";" || $0 == "|" || $0 == "\t" }
                .map { String($0.filter { $0 != "\"" }.drop(while: \.isWhitespace)) }

            let words = pieces.flatMap(wholeNumbers)
            let cells = joiningRanges(words.filter { !$0.isEmpty && !isExtension($0) })
            return cells.isEmpty ? nil : (index + 1, cells, line.contains("\t"), words.count > pieces.count)
        }
    }

    /// Whether a piece is the end of `tel:+12125550123;ext=123` or of `212-555-0123, ext. 123`.
    private static func isExtension(_ piece: String) -> Bool {
        piece.prefix(3).lowercased() == "ext" && (1..<7).contains(piece.count(where: \.isNumber))
            || piece.hasPrefix("ext=")
    }

    /// Returns the numbers and ranges in a cell that has several whole ones and nothing else.
    static func several(in cell: String) -> [String]? {
        guard cell.utf8.count > 16 else { return nil }
        let pieces: [String] = rows(of: String(cell.map { "/&".contains($0) ? ";" : $0 })).flatMap(\.cells)
        return pieces.count > 1 && pieces.allSatisfy { isNumber($0) || hasTrunkPrefix($0) } ? pieces : nil
    }

    /// Splits a cell at its spaces if every word has too many digits to be a part of a number.
    private static func wholeNumbers(in cell: String) -> [String] {
        let fewestDigits = 9
        // Most cells are too short for two numbers, and splitting them all slows a large order.
        guard cell.utf8.count > 2 * fewestDigits else { return [cell] }
        let words = cell.split(whereSeparator: \.isWhitespace)
        // A dash next to a space belongs to a range.
        let isWhole = { (word: Substring) in
            word.count(where: \.isNumber) >= fewestDigits && word.last?.isNumber == true
                && word.first.map { $0.isNumber || "+(\\".contains($0) } == true
        }
        return words.count > 1 && words.allSatisfy(isWhole) ? words.map(String.init) : [cell]
    }

    /// Joins a range that is spread over three cells or arguments, with its word or hyphen in the middle.
    private static func joiningRanges(_ texts: [String]) -> [String] {
        var joined: [String] = []
        var rest = texts[...]
        while var text = rest.popFirst() {
            if let word = rest.first, word.utf8.count < 8, word == "-" || NumberRange.words.contains(word.lowercased()),
                let last = rest.dropFirst().first, last.contains(where: \.isNumber), isNumber(text)
            {
                text += " \(word) \(last)"
                rest = rest.dropFirst(2)
            }
            joined.append(text)
        }
        return joined
    }

    /// Returns the first line of a table that has several columns of numbers, if the table has a header row that is not
    /// understood or if all its rows look like ranges. A single line with commas is an ordinary list.
    private static func unclearLine(_ rows: [Row]) -> Int? {
        let isNumber = numberTest(for: rows.lazy.flatMap(\.cells))
        guard let start = rows.firstIndex(where: { $0.cells.contains(where: isNumber) }),
            rows[start].cells.count(where: isNumber) > 1
        else { return nil }
        if start > 0, rows[start - 1].cells.count >= rows[start].cells.count { return rows[start].line }
        let pairs = rows[start...].map { $0.cells.filter(isNumber) }.filter { $0.count > 1 }
        // Under a heading, or with two on every line, spaces more likely separate columns.
        if rows[start].isSpaced, start > 0 || pairs.count > 1 && pairs.allSatisfy({ $0.count == 2 }) {
            return rows[start].line
        }
        let counts = pairs.map { $0.count == 2 ? (try? NumberRange(first: $0[0], last: $0[1]))?.count : nil }
        let areRanges = !counts.contains(nil) && counts.contains { $0 ?? 0 > 2 }
        return areRanges && (pairs.count > 1 || rows[start].hasTab) ? rows[start].line : nil
    }

    /// Whether a text is grouped like `020 7946 0124`. Without the spaces, it could as well be an account number.
    private static func isNationalAbroad(_ text: String) -> Bool {
        text.contains(" ") && (9...14).contains(NumberText(anywhere: text)?.digits.count ?? 0)
    }

    /// Returns the test for the numbers among a text's cells. `02079460124` counts only if nothing is clearly a number.
    static func numberTest(for cells: some Sequence<String>) -> (String) -> Bool {
        guard cells.contains(where: { isNumber($0) }) else { return { hasTrunkPrefix($0) } }
        return { isNumber($0) }
    }

    static func hasTrunkPrefix(_ cell: String) -> Bool {
        cell.hasPrefix("0") && WrittenDay(cell) == nil
            && (9...14).contains(NumberText(anywhere: cell)?.digits.count ?? 0)
    }

    static func isNumber(_ cell: String) -> Bool {
        // A long list asks this several times for each cell, and most are short or plain.
        guard cell.utf8.count >= 8 else { return false }
        if cell.utf8.count <= 12, let value = UInt64(cell), value >= 2_000_000_000, cell.utf8.first != UInt8(ascii: "0")
        {
            return true
        }
        guard cell.count(where: \.isNumber) >= 8, case .plain(let text) = DialPlanText(cell) else { return false }
        // A UUID can be spelled like a vanity number.
        return text.count(where: \.isNumber) >= 8 && WrittenDay(text) == nil && Identifier(uuid: text) == nil
            // The parser takes whatever follows a semicolon for a parameter.
            && (!text.contains(";") || text.contains("="))
            && ((try? NumberText(text)) != nil || isNationalAbroad(text) || (try? NumberRange(text)) != nil)
    }
}
