import Formats
import Numbering

/// Collects what a table's unused columns hold, so that `ColumnJudge` can say whether the table may be read without them.
///
/// The last row can change the answer, so the survey must see the whole file before anything is written.
public struct ColumnSurvey: Sendable {
    /// An unused column.
    struct Column: Sendable {
        let place: Int
        /// What a mapping calls the column.
        let label: String
        let heading: ColumnHeading
        /// The cells, except those that repeat their row's number.
        var cells: ColumnCells = ColumnCells()
        /// The cells of the rows that count as in service.
        var live: ColumnCells = ColumnCells()
        /// Whether a cell has another state than its row's status column.
        var disagrees: Bool = false
        var blocks: BlockCells = BlockCells()
    }

    private let places: ColumnPlaces
    private let numbers: NumberColumns?
    private let isInService: @Sendable (CSVRecord) -> Bool
    var heldBlock: (@Sendable (CSVRecord) -> BlockCells.Row?)?
    private var judge: ColumnJudge
    private var columns: [Column]
    private var secondStatuses: (first: StatusColumn, indices: [Int])?
    /// A row such as `Disconnected lines`, which speaks for the rows below it.
    private var banner: String?
    private var groups: GroupedRows?
    private var previousLine: Int = -1

    /// Returns `nil` if there is nothing to judge. `targets` are the fields that are read, by column.
    init?(
        _ use: TableUse,
        _ places: ColumnPlaces,
        _ mapping: ColumnMapping,
        numbers: NumberColumns?,
        targets: [Int: String] = [:],
        isInService: @escaping @Sendable (CSVRecord) -> Bool = { _ in true }
    ) {
        (self.places, self.numbers, self.isInService) = (places, numbers, isInService)
        judge = ColumnJudge(use: use, mapping: mapping, fields: Set(targets.values), numbers: numbers, places: places)
        let isExport = OwnHeadings.isExport(places.header, mapping)
        let read = PortRowColumns.headings(in: places.header, mapping).values.joined()
        columns = places.unmapped.compactMap { place in
            let heading = places.header.columns[place]
            guard !read.contains(heading.listKey), !isExport || !(use.isList || OwnHeadings.has(heading)) else {
                return nil
            }
            let label = heading.listKey.isEmpty ? "\(place + 1)" : heading
            return Column(place: place, label: label, heading: ColumnHeading(places.header.written[place]))
        }
        let customers = targets.filter { ColumnJudge.customerFields.contains($0.value) }
        groups = isExport ? nil : GroupedRows(columns: Array(customers.keys))
        if columns.isEmpty, groups == nil { return nil }
    }

    /// Surveys a regulator's list. With `heldBlock`, only the rows that give a block to a carrier count.
    init?(
        ofBlocks places: ColumnPlaces,
        hasStatus: Bool,
        _ mapping: ColumnMapping,
        heldBlock: (@Sendable (CSVRecord) -> BlockCells.Row?)? = nil
    ) {
        self.init(.blocks, places, mapping, numbers: nil)
        let harmless = PublishedHeadings.harmless(in: places.header)
        columns.removeAll { harmless.contains($0.heading.name) }
        if columns.isEmpty { return nil }
        self.heldBlock = heldBlock
        if hasStatus { judge.fields.insert(StatusColumn.ownName) }
    }

    /// Compares the other columns that are headed like the number's status with this one, unless the user chose it.
    mutating func compare(with status: StatusColumn) {
        guard let place = status.place, !places.isMapped(place) else { return }
        let indices = columns.indices.filter { columns[$0].heading.status?.isOfNumber == true }
        if !indices.isEmpty { secondStatuses = (status, indices) }
    }

    private mutating func compareStatuses(in record: CSVRecord) {
        guard let (status, indices) = secondStatuses,
            let own = status.place.flatMap({ status.state(at: $0, in: record, places) })
        else { return }
        for index in indices {
            let place = columns[index].place
            let other = status.state(at: place, in: record, places)
            if columns[index].heading.contradicts(own, with: places.wordIfPresent(place, record), meaning: other) {
                columns[index].disagrees = true
            }
        }
    }

    /// Throws if a row above this one says that it is not in service.
    package mutating func add(_ record: CSVRecord) throws(FieldError) {
        // The numbers of a range share a row.
        guard record.problem == nil || numbers == nil, record.line != previousLine else { return }
        let text: String = numbers?.writtenText(in: record, places) ?? ""
        let (digits, national) = (Self.lastDigits(text), numbers?.lacksCountry(text) == true ? text : nil)
        let hasNumber = numbers == nil || digits >= 10_000
        groups?.add(record, hasNumber: hasNumber, places)
        if numbers != nil, !judge.use.isList, !judge.fields.contains(StatusColumn.ownName) {
            try checkBanner(record, hasNumber: digits >= 10_000_000)
        }
        // A row without a number, such as a total, says nothing about the columns.
        guard hasNumber, !columns.isEmpty else { return }
        let block = heldBlock?(record)
        guard heldBlock == nil || block != nil else { return }
        previousLine = record.line
        compareStatuses(in: record)
        let isLive = isInService(record)
        for index in columns.indices {
            let cell = places.wordIfPresent(columns[index].place, record)
            if let block { columns[index].blocks.add(cell, of: block) }
            if columns[index].cells.isFull || digits == 1 || cell.utf8.count < 8 || Self.lastDigits(cell) != digits {
                columns[index].cells.add(cell, beside: national)
            }
            if isLive { columns[index].live.add(cell) }
        }
    }

    private mutating func checkBanner(_ record: CSVRecord, hasNumber: Bool) throws(FieldError) {
        if !hasNumber, case let cells = Set(record.fields.filter { $0.contains(where: \.isLetter) }), cells.count == 1 {
            // A subheading, such as a town, doesn't end the section.
            let text = cells.joined()
            let words = [text] + text.split(separator: " ").map(String.init)
            if words.contains(where: CellWords.isInService) { banner = nil }
            // Beside figures, the text can as well be a customer's name or an empty total.
            let figures = record.fields.filter { !$0.isEmpty && $0 != text }
            let isCounted = record.fields.first == text && figures.contains { $0 != "0" }
            if CellWords.isOutOfService(text), figures.isEmpty || isCounted { banner = text }
        } else if hasNumber, let banner, isInService(record) {
            let rule =
                "is missing, and the row '\(excerpt(banner))' seems to say that the lines below it are not in service: give each row its status, or delete that row"
            throw FieldError(field: "status", value: "", rule: rule)
        }
    }

    /// Throws if a column has to be mapped or ignored first. The error names all such columns.
    package func finish() throws(FieldError) {
        let doubts = doubts
        guard let first = doubts.first?.error else { return }
        let others = doubts.dropFirst().prefix(10).map { ". Also, \(excerpt($0.error.field)) \($0.error.rule)" }
        throw FieldError(field: first.field, value: "", rule: first.rule + others.joined())
    }

    /// The columns that have to be mapped or ignored.
    package var doubts: [ColumnDoubt] {
        columns.compactMap(judge.doubt) + [groups?.doubt(places)].compactMap(\.self)
    }

    /// Enough of a number to recognize it in another format: a 1, followed by up to nine of its last digits.
    private static func lastDigits(_ text: String) -> Int {
        text.utf8.reduce(1) { digits, byte in
            guard (0x30...0x39).contains(byte) else { return digits }
            return (digits < 1_000_000_000 ? digits : 100_000_000 + digits % 100_000_000) * 10 + Int(byte - 0x30)
        }
    }
}
