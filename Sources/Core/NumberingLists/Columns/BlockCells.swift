import Numbering

/// How the cells of an unused column relate to their rows' blocks and holders, which shows its meaning in any language.
struct BlockCells: Sendable {
    /// What was read from a row whose block has a holder.
    struct Row: Sendable {
        let holder: String
        let block: BlockPrefix
        /// The digits after the country code that all of the block's numbers share, and how many digits follow them.
        fileprivate let prefix: String
        fileprivate let rest: Int

        init(_ block: BlockPrefix, holder: String) {
            let code = String(block.numbers.lowerBound.callingCode)
            let ends = [block.numbers.lowerBound, block.numbers.upperBound].map {
                $0.description.utf8.suffix($0.digitCount - code.count)
            }
            (self.block, self.holder) = (block, holder)
            prefix = String(decoding: zip(ends[0], ends[1]).prefix { $0 == $1 }.map(\.0), as: UTF8.self)
            rest = ends[0].count - prefix.count
        }
    }

    private var (sameHolders, otherHolders): (Int, Int) = (0, 0)
    /// The cells that have only digits, those that look like the end or the size of a range, and those that make it smaller.
    private var (numeric, bounds, smaller): (Int, Int, Int) = (0, 0, 0)
    private var dividesBlock: Bool = false
    private var previous: (block: BlockPrefix, cell: String)?

    /// Whether the column repeats the holder in some rows and has something else in others.
    var differsFromHolder: Bool { sameHolders > 0 && otherHolders > 0 }

    var repeatsHolder: Bool { sameHolders > 0 && otherHolders == 0 }

    /// Whether the column seems to say that some rows are about only a part of their block.
    var narrowsBlocks: Bool { dividesBlock || smaller > 0 && 4 * bounds > 3 * numeric }

    mutating func add(_ cell: String, of row: Row) {
        guard !cell.isEmpty else { return }
        if cell == row.holder { sameHolders += 1 } else { otherHolders += 1 }
        guard let value = Int(cell), value >= 0 else { return }
        numeric += 1
        if let previous, previous.block == row.block, previous.cell != cell { dividesBlock = true }
        previous = (row.block, cell)
        let digits = String(value)
        if cell.hasSuffix("99"),
            cell.count == row.rest || digits.hasPrefix(row.prefix) && digits.count == row.prefix.count + row.rest
        {
            bounds += 1
            if !row.block.numbers.upperBound.description.hasSuffix(cell.suffix(row.rest)) { smaller += 1 }
        } else if digits.hasSuffix("00"), value <= row.block.size, !row.prefix.contains(digits),
            !row.block.numbers.lowerBound.description.hasSuffix(cell)
        {
            bounds += 1
            if value < row.block.size { smaller += 1 }
        }
    }
}
