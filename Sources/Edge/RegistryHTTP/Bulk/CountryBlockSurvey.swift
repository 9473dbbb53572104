import Formats
import Numbering
import NumberingLists
import Registry

/// A summary of a list of blocks outside +1, made before importing it.
struct CountryBlockSurvey: Sendable {
    /// All blocks are kept in memory.
    private static let blockLimit: Int = 2_000_000

    /// The counts, for comparison with the regulator's own.
    let sentence: String
    let blocks: Set<ListedBlock>
    /// Whether every row could be read, so that a block that is missing was really omitted.
    let isComplete: Bool
    let mayHideStatus: Bool
    let countryCodes: Set<UInt16>
    /// For each block that the file contradicts, a block that it overlaps.
    private var overlaps: [BlockPrefix: BlockPrefix] = [:]
    /// The first line of each block.
    private var firstLines: [BlockPrefix: Int] = [:]

    init(_ list: CountryBlockList, mapping: ColumnMapping, pass: ((CSVRecord) -> Void) throws -> Void) throws {
        var (blocks, lines, isRead): (Set<ListedBlock>, [BlockPrefix: Int], Bool) = ([], [:], true)
        try pass { record in
            switch list.read(record) {
            case .entry(let block) where blocks.count <= Self.blockLimit:
                blocks.insert(block)
                lines[block.prefix] = lines[block.prefix] ?? record.line
            case .entry, .nothing: break
            case .malformed, .wrong: isRead = false
            }
        }
        guard blocks.count <= Self.blockLimit else { throw ListProblem.tooManyRows(limit: Self.blockLimit) }
        (self.blocks, firstLines, mayHideStatus) = (blocks, lines, list.mayHideStatus)
        isComplete = isRead && !blocks.isEmpty
        var furthest: BlockPrefix?
        for block in blocks.map(\.prefix).sorted() {
            if let other = furthest, other.numbers.overlaps(block.numbers) {
                (overlaps[block], overlaps[other]) = (other, block)
            }
            if furthest.map({ $0.numbers.upperBound < block.numbers.upperBound }) ?? true { furthest = block }
        }
        countryCodes = Set(blocks.map(\.prefix.numbers.lowerBound.callingCode)).intersection(
            mapping.otherPlans.map(\.code)
        )
        let held = blocks.filter(\.isHeld)
        let withheld = blocks.count { $0.availability == .withheld }
        let counts = [
            ("held blocks", held.count), ("closed among them", held.count { $0.availability == .closed }),
            ("held numbers", held.reduce(0) { $0 + $1.prefix.size }),
            ("holders", Set(Set(held.map { $0.holderName ?? $0.ocn?.description ?? "" }).map(\.listKey)).count),
            ("free blocks", blocks.count - held.count - withheld), ("withheld blocks", withheld),
        ]
        sentence = "In the file: " + counts.map { "\($0) \(ProgressText.grouped($1))" }.joined(separator: "; ") + "."
    }

    func conflict(of block: ListedBlock, line: Int) -> ImportReport.Reason? {
        if let other = overlaps[block.prefix] {
            return .contested("\(block.prefix.written) overlaps \(other.written) in another row.")
        }
        return firstLines[block.prefix].flatMap { $0 == line ? nil : .duplicate(of: $0) }
    }
}
