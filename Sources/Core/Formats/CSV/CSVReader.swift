/// A streaming CSV parser that uses constant memory.
///
/// Lines may end with LF, CRLF or CR. Spaces and tabs around a field are trimmed unless they are inside quotes. A
/// malformed record is delivered with its `problem` set, and parsing resumes on the next line. Parsing also resumes on
/// the next line after an unclosed quote, so that the rest of the file is not read as one field.
///
/// Source: RFC 4180.
package struct CSVReader: Sendable {
    /// The maximum length of a record, in bytes.
    package static let maximumRecordLength = 65_536

    private enum State {
        case plain
        case quoted
        /// The parser has just read a quote inside a quoted field. The quote either ends the field or is the first half
        /// of an escaped quote.
        case quoteInQuoted
        /// The parser has finished a quoted field, so only spaces and tabs may precede the delimiter.
        case afterQuoted
    }

    private var state = State.plain
    private var line: Int
    private var startLine: Int
    /// The current record's fields, unquoted and concatenated. `ends` holds the offset at which each field ends.
    private var text: [UInt8] = []
    private var ends: [Int] = []
    private var problem: CSVProblem?
    /// The current record's raw bytes, kept so that parsing can resume at the record's second line if a quote is never
    /// closed.
    private var raw: [UInt8] = []
    /// Whether the previous byte was CR, in which case a following LF belongs to the same line break.
    private var isAfterReturn = false

    /// The field delimiter, such as a comma.
    private let separator: UInt8
    /// Whether a line without any text is only counted. A record for each would make a padded file take many seconds.
    private let skipsEmptyLines: Bool

    /// Creates a parser. If the input is part of a larger file, `firstLine` is the line number at which that part
    /// starts.
    package init(separator: UInt8 = UInt8(ascii: ","), firstLine: Int = 1, skipsEmptyLines: Bool = false) {
        self.separator = separator
        self.skipsEmptyLines = skipsEmptyLines
        line = firstLine
        startLine = firstLine
    }

    /// Consumes the next chunk of UTF-8 and calls `body` with each record that it completes.
    package mutating func read(_ bytes: [UInt8], _ body: (CSVRecord) -> Void) {
        bytes.withUnsafeBufferPointer { bytes in
            var index = 0
            while index < bytes.count {
                if skipsEmptyLines, raw.isEmpty, bytes[index] == 0x0A || bytes[index] == 0x0D {
                    if bytes[index] == 0x0D || !isAfterReturn { line += 1 }
                    (startLine, isAfterReturn) = (line, bytes[index] == 0x0D)
                    index += 1
                    continue
                }
                if let next = plainLine(bytes, at: index, body) {
                    index = next
                    continue
                }
                let run = self.run(bytes[index...])
                if run.isEmpty {
                    take(bytes[index], body)
                    index += 1
                } else {
                    raw.append(contentsOf: run)
                    text.append(contentsOf: run)
                    isAfterReturn = false
                    index = run.endIndex
                    if raw.count > CSVReader.maximumRecordLength { goBack(because: .tooLong, body) }
                }
            }
        }
    }

    /// The fast path, which parses a complete line of unquoted ASCII in place. Almost all lines of large tables take
    /// the fast path.
    ///
    /// - Returns: The index after the line, or `nil` if the line needs the full parser or continues in the next chunk.
    private mutating func plainLine(
        _ bytes: UnsafeBufferPointer<UInt8>,
        at start: Int,
        _ body: (CSVRecord) -> Void
    ) -> Int? {
        guard raw.isEmpty, !isAfterReturn else { return nil }
        let limit = min(bytes.count, start + CSVReader.maximumRecordLength)
        var end = start
        var separators = 0
        while end < limit, bytes[end] != 0x0A, bytes[end] != 0x0D {
            guard bytes[end] < 0x80, bytes[end] != UInt8(ascii: "\"") else { return nil }
            if bytes[end] == separator { separators += 1 }
            end += 1
        }
        guard end < limit else { return nil }
        let next = bytes[end] == 0x0A ? end + 1 : end + 2
        guard next <= bytes.count, bytes[next - 1] == 0x0A else { return nil }
        var fields: [String] = []
        fields.reserveCapacity(separators + 1)
        var field = start
        for place in start...end where place == end || bytes[place] == separator {
            let text = CSVReader.withoutBlanks(bytes, field..<place)
            if SpreadsheetText.mayBeMarked(text.first) { return nil }
            fields.append(String(decoding: text, as: UTF8.self))
            field = place + 1
        }
        body(CSVRecord(line: line, fields: fields))
        line += 1
        startLine = line
        return next
    }

    private static func withoutBlanks(
        _ bytes: UnsafeBufferPointer<UInt8>,
        _ range: Range<Int>
    ) -> UnsafeBufferPointer<UInt8> {
        var (start, end) = (range.lowerBound, range.upperBound)
        while start < end, isBlank(bytes[end - 1]) { end -= 1 }
        while start < end, isBlank(bytes[start]) { start += 1 }
        return UnsafeBufferPointer(rebasing: bytes[start..<end])
    }

    /// Returns the leading bytes that have no special meaning, so that they can be copied in bulk.
    private func run(_ bytes: Slice<UnsafeBufferPointer<UInt8>>) -> Slice<UnsafeBufferPointer<UInt8>> {
        guard state == .quoted || state == .plain else { return bytes.prefix(0) }
        let isQuoted = state == .quoted
        let longest = bytes.prefix(CSVReader.maximumRecordLength + 1 - raw.count)
        let end = longest.firstIndex { byte in
            byte == UInt8(ascii: "\"") || byte == 0x0A || byte == 0x0D || (!isQuoted && byte == separator)
        }
        return end.map { bytes[..<$0] } ?? longest
    }

    /// Signals the end of the input and calls `body` with the remaining records.
    package mutating func finish(_ body: (CSVRecord) -> Void) {
        while state == .quoted { goBack(because: .quoteNotClosed, body) }
        // Some exports still end with the end-of-file mark of MS-DOS.
        guard !raw.isEmpty, raw != [0x1A] else { return }
        endField()
        endRecord(body)
    }

    private mutating func take(_ byte: UInt8, _ body: (CSVRecord) -> Void) {
        let endsReturn = isAfterReturn && byte == 0x0A
        isAfterReturn = byte == 0x0D
        if endsReturn, state != .quoted { return }
        raw.append(byte)
        switch state {
        case .quoted:
            if byte == UInt8(ascii: "\"") {
                state = .quoteInQuoted
            } else {
                if byte == 0x0D || (byte == 0x0A && !endsReturn) { line += 1 }
                text.append(byte)
            }
        case .quoteInQuoted where byte == UInt8(ascii: "\""):
            text.append(byte)
            state = .quoted
        case .plain, .quoteInQuoted, .afterQuoted:
            takeOutsideQuotes(byte, body)
        }
        if raw.count > CSVReader.maximumRecordLength { goBack(because: .tooLong, body) }
    }

    private mutating func takeOutsideQuotes(_ byte: UInt8, _ body: (CSVRecord) -> Void) {
        switch byte {
        case separator:
            endField()
        case 0x0A, 0x0D:
            line += 1
            endField()
            endRecord(body)
        case UInt8(ascii: "\"") where state == .plain && canBeginQuotes:
            text.removeSubrange((ends.last ?? 0)...)
            state = .quoted
        case _ where state != .plain && CSVReader.isBlank(byte):
            state = .afterQuoted
        default:
            if state != .plain { problem = problem ?? .textAfterQuote }
            if byte == UInt8(ascii: "\"") { problem = problem ?? .quoteInsideField }
            state = .plain
            text.append(byte)
        }
    }

    /// Whether a quote here opens a quoted field. The field so far must be blank or `=`, because spreadsheets use the
    /// formula `="..."` to keep digits as text.
    ///
    /// After an error, quotes are literal until the end of the line. This rule prevents input with many quotes from
    /// causing repeated backtracking.
    private var canBeginQuotes: Bool {
        guard problem == nil else { return false }
        let field = text[(ends.last ?? 0)...].drop(while: CSVReader.isBlank)
        return field.isEmpty || field.elementsEqual([UInt8(ascii: "=")])
    }

    private static func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }

    private mutating func endField() {
        if state == .plain {
            let start = ends.last ?? 0
            while text.count > start, CSVReader.isBlank(text[text.count - 1]) { text.removeLast() }
            if text.count > start, CSVReader.isBlank(text[start]) {
                text.removeSubrange(start..<(text[start...].firstIndex { !CSVReader.isBlank($0) } ?? start))
            }
        }
        ends.append(text.count)
        state = .plain
    }

    private mutating func endRecord(_ body: (CSVRecord) -> Void) {
        var fields: [String] = []
        fields.reserveCapacity(ends.count)
        var start = 0
        for end in ends {
            let field = SpreadsheetText.content(text[start..<end])
            if let field = String(validating: field, as: UTF8.self) {
                fields.append(field)
            } else {
                problem = .invalidText
                fields.append(String(decoding: field, as: UTF8.self))
            }
            start = end
        }
        body(CSVRecord(line: startLine, fields: fields, problem: problem))
        startRecord()
    }

    private mutating func startRecord() {
        state = .plain
        startLine = line
        problem = nil
        text.removeAll(keepingCapacity: true)
        ends.removeAll(keepingCapacity: true)
        raw.removeAll(keepingCapacity: true)
    }

    /// Reports the record's first line as malformed and resumes parsing at its second line.
    private mutating func goBack(because reason: CSVProblem, _ body: (CSVRecord) -> Void) {
        let bytes = raw
        let wasQuoted = state == .quoted
        guard let end = bytes.firstIndex(where: { $0 == 0x0A || $0 == 0x0D }) else {
            // The record is a single line. If the line is too long, keep only its start and treat the rest of the line
            // as part of the same malformed record.
            guard reason != .tooLong else {
                problem = .tooLong
                raw.removeAll(keepingCapacity: true)
                raw.append(0)
                if text.count > 64 { text.removeSubrange(64...) }
                ends = ends.prefix(64).filter { $0 <= text.count }
                state = .plain
                return
            }
            problem = reason
            endField()
            endRecord(body)
            return
        }
        line = startLine + 1
        let first = String(decoding: bytes[..<end], as: UTF8.self)
        body(CSVRecord(line: startLine, fields: [first], problem: wasQuoted ? .quoteNotClosed : reason))
        startRecord()
        isAfterReturn = bytes[end] == 0x0D
        for byte in bytes[(end + 1)...] { take(byte, body) }
    }
}
