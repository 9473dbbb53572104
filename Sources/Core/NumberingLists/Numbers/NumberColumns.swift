import Algorithms
import Formats
import Numbering

/// The columns that say which telephone numbers a row is about: one column of numbers and ranges, or the first number
/// of a range together with its last number or its count.
public struct NumberColumns: Hashable, Sendable {
    let first: Int
    private let last: Int?
    private let count: Int?
    private var parts: NumberParts?
    private var country: CountryColumns?
    /// The column in which FusionPBX says whether a route is inbound or outbound.
    private var direction: Int?
    /// Columns such as `To` and `Quantity` next to a plain number column. They may or may not describe a range.
    private let doubtfulLast: [Int]
    private let doubtfulCount: [Int]

    /// Names that identify the number column only in a table that has none of its usual names.
    private static let listNames: Set<String> = [
        "numbers", "telephonenumbers", "phonenumbers", "tns", "dids", "wtn", "workingtelephonenumber", "didnumber",
        "numbertoport", "numberstoport", "portingnumber", "range", "numberrange", "tnrange", "didrange", "phoneno",
        "telephoneno", "fullnumber", "numbervale164",
    ]
    private static let tollFreeNames: Set<String> = ["tollfreenumber", "tollfreenumbers", "tfn"]
    static let firstNames = names(["from", "first", "start", "starting", "begin", "beginning", "low"])
    private static let lastNames = names(["to", "last", "end", "ending", "through", "thru", "high"])
    private static let countNames: Set<String> = [
        "count", "quantity", "qty", "size", "rangesize", "blocksize", "howmany", "numbercount", "tncount",
    ]

    /// The names of a column that could stand for a row's number.
    static let numberNames = NumberList.names(.number).union(listNames).union(tollFreeNames).union(firstNames)
    static let columnNames = numberNames.union(lastNames)

    /// Combines words into names such as `From`, `From TN` and `Range Start`.
    private static func names(_ words: [String]) -> Set<String> {
        let nouns = [
            "", "number", "tn", "did", "range", "tnrange", "didrange", "numberrange", "phonenumber", "telephonenumber",
        ]
        return Set(words.flatMap { word in nouns.flatMap { [word + $0, $0 + word] } + [word + "ofrange"] })
    }

    /// Finds the columns and marks them as used. Returns `nil` if the table has no number column.
    init?(_ places: inout ColumnPlaces, _ mapping: ColumnMapping) throws(FieldError) {
        let (lasts, counts) = (places.find(Self.lastNames), places.find(Self.countNames))
        let isFirstMapped = places.find(Self.firstNames).contains(where: places.isMapped)
        var number = isFirstMapped ? nil : try places.take(NumberList.names(.number))
        if number == nil, !(lasts + counts).isEmpty, let first = try places.take(Self.firstNames) {
            self.first = first
            last = try places.take(Self.lastNames)
            count = try places.take(Self.countNames)
            (doubtfulLast, doubtfulCount) = ([], [])
            country = CountryColumns(&places, names: [], mapping)
            return
        }
        if number == nil { number = try places.take(Self.listNames) }
        if number == nil { number = try places.take(Self.tollFreeNames) }
        if number == nil { number = try places.take(NumberParts.lastNames(places)) }
        guard let number else { return nil }
        first = number
        if places.name(number).listKey == NumberHeading.destination {
            direction = places.find(["destinationtype"]).first
        }
        parts = NumberParts(before: number, &places)
        last = lasts.contains(where: places.isMapped) ? try places.take(Self.lastNames) : nil
        count = counts.contains(where: places.isMapped) ? try places.take(Self.countNames) : nil
        (doubtfulLast, doubtfulCount) = (last == nil ? lasts : [], count == nil ? counts : [])
        country = CountryColumns(&places, names: parts?.countryNames ?? [], mapping)
    }

    /// The names that columns can be mapped to.
    static let targets = ["number", "from", "to", "count", CountryColumns.target]

    var isRange: Bool { last != nil || count != nil }

    /// The name of the field that each column is read as.
    var targets: [Int: String] {
        var targets: [Int: String] = country?.targets ?? [:]
        targets[first] = isRange ? "from" : "number"
        for place in parts?.places ?? [] { targets[place] = NumberParts.target }
        if let last { targets[last] = "to" }
        if let count { targets[count] = "count" }
        return targets
    }

    /// Returns a row's number with its area code, and without the notation of a switch.
    func written(in record: CSVRecord, _ places: ColumnPlaces) -> DialPlanText {
        // The number of an outbound route is somebody else's.
        if let direction, places.wordIfPresent(direction, record).lowercased() == "outbound" { return .catchAll }
        let written = DialPlanText(places.text(first, record))
        guard let parts, case .plain(let text) = written else { return written }
        return .plain(parts.whole(text, code: (try? country?.country(in: record, places))?.code, in: record, places))
    }

    /// Whether a row's number is read as the home country's, because nothing in the row says otherwise.
    func lacksCountry(_ text: String) -> Bool { country == nil && !CountryColumns.hasOwnCode(text) }

    /// Adds the row's country code to its number.
    func international(_ text: String, in record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> String {
        try country?.number(text, in: record, places) ?? text
    }

    /// The text of a row's number, even if the row is short or another cell is wrong.
    func writtenText(in record: CSVRecord, _ places: ColumnPlaces) -> String? {
        guard max(first, parts?.places.max() ?? 0) < record.fields.count,
            case .plain(let text) = written(in: record, places)
        else { return nil }
        return text.isEmpty ? nil : text
    }

    /// Whether a row is about no number: it is one of a report's sums, or a user who has none.
    func hasNoNumber(_ record: CSVRecord, _ places: ColumnPlaces) -> Bool {
        let cell = record.fields[first].utf8
        if cell.count >= 10, cell.first ?? 0 <= 0x39 { return false }
        if CustomerColumns.filled(places.text(first, record)) == nil, places.text(last, record).isEmpty { return true }
        return cell.count { (0x30...0x39).contains($0) } < 6 && record.fields.contains(where: CellWords.isTotal)
    }

    /// Returns the numbers of a row that has a valid range, or several numbers and ranges in one cell.
    func ranges(in record: CSVRecord, _ places: ColumnPlaces) -> [NumberRange]? {
        guard let pieces = NumberTexts.several(in: record.fields[first]) else {
            return (try? range(written(in: record, places), in: record, places)).map { [$0] }
        }
        guard !isRange else { return nil }
        let ranges: [NumberRange] = pieces.compactMap { piece in
            var part: CSVRecord = record
            part.fields[first] = piece
            guard case .plain(let text) = written(in: part, places) else { return nil }
            return try? NumberRange(text) ?? NumberRange(first: text, count: 1)
        }
        return ranges.count == pieces.count ? Array(ranges.uniqued()) : nil
    }

    /// Returns the range that a row describes, or `nil` if its number column holds a single number.
    private func range(_ written: DialPlanText, in record: CSVRecord, _ places: ColumnPlaces) throws(FieldError)
        -> NumberRange?
    {
        guard case .plain(let text) = written else { return nil }
        try checkDoubtfulCells(record, places)
        let (lastText, countText) = (places.word(last, record), places.word(count, record))
        let size: Int? = count == nil ? nil : Int(countText.filter { $0 != "," })
        if let count, !countText.isEmpty, size ?? 0 < 1 {
            throw places.problem(count, record, "must be how many numbers the range has")
        }
        let range: NumberRange?
        do throws(NumberRange.Problem) {
            if !lastText.isEmpty {
                range = try NumberRange(first: text, last: lastText)
            } else if let written = try NumberRange(text) {
                range = written
            } else if let size {
                range = try NumberRange(first: text, count: size)
            } else {
                range = nil
            }
        } catch {
            // A backward range is left to be reported like any other invalid number.
            if error == .backward, lastText.isEmpty { return nil }
            let value = lastText.isEmpty ? text : "\(text) to \(lastText)"
            throw FieldError(field: "number", value: value, rule: error.rule)
        }
        if let count, let size, let range, size != range.count {
            throw places.problem(count, record, "must match the range, which has \(range.count) numbers")
        }
        return range
    }

    /// Returns the text of a row's number. A valid range has been expanded by now, so this reports the invalid ones.
    func text(in record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> String {
        let written: DialPlanText = written(in: record, places)
        guard try range(written, in: record, places) == nil else {
            throw places.problem(first, record, "must be a single number here, not a range")
        }
        switch written {
        case .plain(let text): return try international(text, in: record, places)
        case .pattern: throw places.problem(first, record, DialPlanText.rule)
        case .catchAll:
            throw places.problem(first, record, "must be your own number, not a catch-all or outbound route")
        }
    }

    /// Returns a copy of a range's row that is about only one of its numbers.
    func record(_ record: CSVRecord, for number: String) -> CSVRecord {
        var record = record
        record.fields[first] = number
        for place in [last, count].compactMap(\.self) + doubtfulCount + (parts?.places ?? [])
        where place < record.fields.count {
            record.fields[place] = ""
        }
        return record
    }

    private func checkDoubtfulCells(_ record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) {
        let rule = {
            "may describe a range: if it does, rename the column \(places.name(first)) to From; if not, remove it or map it to ignore"
        }
        for place in doubtfulLast where place < record.fields.count {
            let range = try? NumberRange(first: places.text(first, record), last: places.word(place, record))
            if range?.count ?? 0 > 1 { throw places.problem(place, record, rule()) }
        }
        for place in doubtfulCount where place < record.fields.count {
            guard let size = Int(places.word(place, record)), size > 1 else { continue }
            if (try? NumberRange(places.text(first, record))) == nil { throw places.problem(place, record, rule()) }
        }
    }
}
