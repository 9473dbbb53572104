import Formats
import Numbering

/// Takes the PINs out of a list of numbers, before anything reads it that could quote one in an error.
///
/// A PIN is in a column with a heading such as `PIN`, or follows the number on its line. One that is written the way that the
/// registry prints it counts anywhere. The PIN of an account at the losing carrier is removed too, but it is not used.
package struct ListedPINs {
    /// The list without its PINs, which has the same lines.
    package private(set) var text = ""
    /// The list with a mask such as `••1••` for each PIN, which is safe to show.
    package private(set) var masked = ""
    /// The different PINs as they were written, in the order of their masks. One that was lost is empty.
    package private(set) var pins: [String] = []
    /// Why the list was not read. Its PINs could be anywhere, so `text` and `masked` are empty.
    package private(set) var problem: NumberTexts.Problem?
    private var places: [Int: Int] = [:]
    private var unclearLine: Int?
    private var heading: String?

    package static let maskSign: Character = "•"
    private static let separators = ",;\t|"

    /// `kept` are the `pins` of the list that had these masks. A column that the `mapping` names has no PINs.
    package init(_ list: String, kept: [String] = [], limit: Int = .max, mapping: ColumnMapping = ColumnMapping()) {
        guard !ListLength.exceeds(limit, list) else {
            problem = .tooMany(limit: limit)
            return
        }
        let lines: [Substring] = list.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        let columns: PINColumns = PINColumns(lines, mapping)
        heading = columns.porting?.heading
        var known: [String: Int] = [:]
        for (index, line) in lines.enumerated() {
            guard !Reading.isAbandoned else {
                (text, masked, problem) = ("", "", .abandoned)
                return
            }
            if index > 0 { append("\n", masked: "\n") }
            let cells: [Substring] = Self.cells(line, columns.separator)
            let filled = { (places: [Int]) -> [Substring] in
                places.filter { index >= columns.headingLine && $0 < cells.count }.map { cells[$0] }.filter {
                    !Self.bare($0).isEmpty
                }
            }
            let (own, foreign) = (filled(columns.porting.map { [$0.place] } ?? []), filled(columns.ofAccounts))
            var found =
                line.contains(where: { $0.isLetter || $0 == Self.maskSign }) || line.count(where: { $0 == "-" }) > 2
                ? Self.obviousPINs(in: line) : []
            if found.isEmpty, columns.separator != nil {
                found = own.isEmpty ? foreign.filter(Self.isGenerated) : own
            } else if found.isEmpty, cells.count > 1, Self.isNumber(Self.bare(cells[0])) {
                found = cells.indices.dropFirst().filter { columns.mapped[$0] == nil }.map { cells[$0] }
                    .filter { Self.isLikelyPIN(Self.bare($0), after: cells[0]) }
            }
            // A line break in a cell shifts the columns.
            let hasColumn: Bool = columns.porting != nil || !columns.ofAccounts.isEmpty
            if found.count > 1 || hasColumn && !line.count(where: { $0 == "\"" }).isMultiple(of: 2) {
                unclearLine = unclearLine ?? index + 1
            }
            var rest = line
            let starts: [String.Index] = found.map(\.startIndex)
            let unused: [Substring] = foreign.filter { !starts.contains(where: $0.indices.contains) }
            for cell in (found + unused).sorted(by: { $0.startIndex < $1.startIndex }) {
                let before: Substring = rest[..<cell.startIndex]
                rest = rest[cell.endIndex...]
                guard !unused.contains(where: { $0.startIndex == cell.startIndex }) else {
                    append(before + "****", masked: before + "****")
                    continue
                }
                var pin = Self.bare(cell)
                if pin.contains(Self.maskSign) {
                    pin =
                        Int(pin.filter { $0 != Self.maskSign }).flatMap {
                            $0 > 0 && $0 <= kept.count ? kept[$0 - 1] : nil
                        } ?? ""
                }
                let place = known[pin] ?? pins.count
                if place == pins.count { pins.append(pin) }
                (known[pin], places[index + 1]) = (place, place)
                append(before, masked: before + "••\(place + 1)••")
            }
            append(rest, masked: rest)
        }
    }

    /// Returns the PIN for each of the numbers that were read from `text`.
    package func pins(of list: RoutedNumbers) throws(NumberTexts.Problem) -> [PINText?] {
        let problem = { (rule: String, line: Int) in
            NumberTexts.Problem.invalid(FieldError(field: "PIN", value: "", rule: rule), line: line)
        }
        if let line = unclearLine ?? Set(places.keys).subtracting(list.lines).min() {
            throw problem("must be on one line with its numbers, and be the only one there", line)
        }
        return try list.lines.map { (line) throws(NumberTexts.Problem) in
            guard let place = places[line] else { return nil }
            guard !pins[place].isEmpty else { throw problem("must be entered again", line) }
            // It would pass as a PIN without its check character.
            guard pins[place].split(separator: "-").map(\.count).sorted() != [1, 3, 4, 4] else {
                throw problem("lacks a character", line)
            }
            do throws(FieldError) { return try PINText(pins[place]) } catch {
                let advice = heading.map {
                    "; if the column '\(excerpt($0))' has the PINs of accounts, ignore or remove it"
                }
                throw problem(error.rule + (advice ?? ""), line)
            }
        }
    }

    private mutating func append(_ plain: Substring, masked shown: Substring) {
        text += plain
        masked += shown
    }

    private static func cells(_ line: Substring, _ separator: Character?) -> [Substring] {
        var isQuoted = false
        return line.split(omittingEmptySubsequences: false) { character in
            if character == "\"" { isQuoted.toggle() }
            return !isQuoted && (separator.map { $0 == character } ?? separators.contains(character))
        }
    }

    private static func bare(_ cell: Substring) -> String {
        cell.filter { $0 != "\"" }.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    private static func isNumber(_ cell: String) -> Bool {
        NumberTexts.rows(of: cell).flatMap(\.cells).contains {
            NumberTexts.isNumber($0) || NumberTexts.hasTrunkPrefix($0)
        }
    }

    /// Whether a cell has all the characters of a generated PIN, with the right check character.
    private static func isGenerated(_ cell: Substring) -> Bool {
        cell.count { $0.isLetter || $0.isNumber } > PINText.generatedLength && (try? PINText(bare(cell))) != nil
    }

    /// The masks, and the words that are grouped like `7Q4M-K2XD-9F3T-5`, also with a character too many or too few.
    private static func obviousPINs(in line: Substring) -> [Substring] {
        line.split { $0.isWhitespace || $0 == "\"" || separators.contains($0) }.filter { word in
            let sizes = word.split(separator: "-").map(\.count)
            let isGrouped = sizes.count == 4 && zip(sizes, [4, 4, 4, 1]).reduce(0) { $0 + abs($1.0 - $1.1) } <= 1
            return word.hasPrefix("••") || isGrouped && word.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" }
        }
    }

    /// Whether the cell after a number is a PIN, perhaps a mistyped one, as opposed to another number or a name.
    private static func isLikelyPIN(_ cell: String, after number: Substring) -> Bool {
        let signs = cell.filter { $0 != "-" && $0 != " " }
        guard (6...16).contains(signs.count), signs.allSatisfy({ $0.isLetter || $0.isNumber }), WrittenDay(cell) == nil
        else { return false }
        guard signs.contains(where: \.isLetter) else {
            return signs == cell && signs.count < min(10, number.count(where: \.isNumber))
        }
        let isGrouped = cell.split { $0 == "-" || $0 == " " }.prefix(3).map(\.count) == [4, 4, 4]
        guard signs.contains(where: \.isNumber) else { return isGrouped && cell.contains("-") }
        return isGrouped || signs.count > 10 && !cell.contains(" ") && ((try? PINText(cell)) != nil || !isNumber(cell))
    }
}
