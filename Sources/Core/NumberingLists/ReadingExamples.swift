import Formats
import Numbering

/// One example for each way in which a table's rows were read, so that a preview shows a misreading that counts would hide.
package struct ReadingExamples: Sendable {
    package struct Example: Hashable, Sendable {
        package let line: Int
        /// The cells that say which number or block the row is about, such as `44, 2079460123`.
        package let written: String
        /// What they became, such as `+442079460123`, `+12125550100 and 99 more` or `+44 2079460xxx`.
        package let result: String
    }

    private struct Way: Hashable {
        let callingCode: UInt16
        /// The plus sign, zeros or country code before the national number.
        let start: String?
        let isSeveral: Bool
        /// Whether each cell is blank, and whether it has letters, as an extension or a URI does.
        let cells: [Bool?]
    }

    private static let limit: Int = 50
    private static let shapeLimit: Int = 4_096

    /// In the order of their lines.
    package private(set) var all: [Example] = []
    private var ways: Set<Way> = []
    /// Rows of one shape are read in one way, so only the first has to be parsed.
    private var shapes: Set<Int> = []
    /// The columns that say which number or block a row is about, in ascending order.
    private let columns: [Int]

    init(columns: [Int]) { self.columns = columns }

    /// Whether a row may be read in a new way.
    func lacks(_ record: CSVRecord) -> Bool {
        all.count < Self.limit && columns.last ?? .max < record.fields.count && !shapes.contains(shape(of: record))
    }

    /// Notes a row that stands for `count` numbers or blocks, of which `subject` is the first.
    mutating func add(_ record: CSVRecord, as subject: RowSubject, count: Int) {
        if shapes.count < Self.shapeLimit { shapes.insert(shape(of: record)) }
        let (cells, code): ([String], UInt16) = (columns.map { record.fields[$0] }, subject.first.callingCode)
        let digits: String = cells.joined().filter { $0.isNumber || $0 == "+" }
        let way: Way = Way(
            callingCode: code,
            start: ["+", "00", "011", "0", "\(code)"].first(where: digits.hasPrefix),
            isSeveral: count > 1,
            cells: cells.map { $0.isEmpty ? nil : $0.contains(where: \.isLetter) }
        )
        guard ways.insert(way).inserted else { return }
        let written: String = excerpt(cells.filter { !$0.isEmpty }.joined(separator: ", "))
        let more: String = count > 1 ? " and \(ProgressText.grouped(count - 1)) more" : ""
        all.append(Example(line: record.line, written: written, result: subject.text + more))
    }

    /// A hash of a row's cells, in each of which all digits but the first three are alike.
    private func shape(of record: CSVRecord) -> Int {
        var hash: Int = 0
        for place in columns {
            var digits: Int = 0
            for byte in record.fields[place].utf8 {
                let isDigit: Bool = (0x30...0x39).contains(byte)
                if isDigit { digits += 1 }
                hash = hash &* 257 &+ Int(isDigit && digits > 3 ? 0x30 : byte)
            }
            hash &*= 257
        }
        return hash
    }
}

/// The number or block that a row is about: its first number, and how the registry writes it.
package typealias RowSubject = (first: TelephoneNumber, text: String)

extension BlockPrefix {
    var subject: RowSubject { (numbers.lowerBound, written) }
}
