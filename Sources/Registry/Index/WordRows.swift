import Numbering

/// Iterates over a carrier's rows for the words that begin with a search word, following the links of `WordIndex`.
///
/// In place of the link `NY/100`, it yields the rows of the postal codes that begin with `100`, as in
/// `NY/10025.12125550100`.
final class WordRows: IndexRows {
    /// The link that is being followed.
    private struct Link {
        let row: [UInt8]
        /// The link's row through its separator.
        let head: [UInt8]
        /// The rows of the postal codes.
        let targets: any IndexRows
        /// The prefix of the numbers' own rows for the word, or `nil` if there are none.
        let ownPrefix: [UInt8]?
    }

    private let view: any LocalView
    /// The prefix of all the carrier's word rows.
    private let carrier: [UInt8]
    private let rows: any IndexRows
    private var link: Link?
    /// The numbers' own rows for the linked word. They are read again from the start for each postal code.
    private var own: (rows: any IndexRows, sought: [UInt8])?
    private(set) var row: [UInt8]?

    /// Starts at the first row at or after `first`.
    init(of ocn: OCN, beginningWith word: [UInt8], from first: [UInt8], in view: any LocalView) {
        self.view = view
        carrier = RegistryIndex.words(of: ocn, beginningWith: [])
        rows = view.index(prefix: carrier + word, from: Self.storedRow(for: first))
        settle(from: first)
    }

    func next() {
        (link?.targets ?? rows).next()
        settle(from: [])
    }

    func advance(to row: [UInt8]) -> Int {
        guard let current = self.row, current.lexicographicallyPrecedes(row) else { return 0 }
        defer { settle(from: row) }
        if let link, row.starts(with: link.row) {
            return link.targets.advance(to: carrier + row.dropFirst(link.head.count))
        }
        link = nil
        return rows.advance(to: Self.storedRow(for: row))
    }

    /// Returns the link that would lead to `row`, or else `row` itself.
    private static func storedRow(for row: [UInt8]) -> [UInt8] {
        separator(in: row).map { Array(row.prefix($0 + 1 + WordIndex.linkLength)) } ?? row
    }

    /// A cursor's row ends with the same character as a link's separator, but only after the word's period.
    private static func separator(in row: [UInt8]) -> Int? {
        row.firstIndex { $0 == WordIndex.link || $0 == RegistryIndex.stop }.flatMap {
            row[$0] == WordIndex.link ? $0 : nil
        }
    }

    /// Moves to the next row that refers to a number. A link that is entered on the way is followed from `first`.
    private func settle(from first: [UInt8]) {
        while true {
            guard let link else {
                row = rows.row
                guard let row, let place = Self.separator(in: row) else { return }
                link = follow(row, head: Array(row[...place]), from: first)
                continue
            }
            guard let target = link.targets.row else {
                self.link = nil
                rows.next()
                continue
            }
            row = link.head + target.dropFirst(carrier.count)
            return
        }
    }

    private func follow(_ row: [UInt8], head: [UInt8], from first: [UInt8]) -> Link {
        let prefix = carrier + row.dropFirst(head.count)
        let start = first.starts(with: row) ? carrier + first.dropFirst(head.count) : prefix
        let ownPrefix = head.dropLast() + [RegistryIndex.stop]
        let ownRows = view.index(prefix: Array(ownPrefix), from: Array(ownPrefix))
        own = (ownRows, [])
        return Link(
            row: row,
            head: head,
            targets: view.index(prefix: prefix, from: start),
            ownPrefix: ownRows.row == nil ? nil : Array(ownPrefix)
        )
    }

    /// Whether a link led to the current row, whose number has its own row for the word too and so came earlier.
    /// Adds the number of rows read to `cost`.
    func isRepeated(_ digits: ArraySlice<UInt8>, _ cost: inout Int) -> Bool {
        guard let prefix = link?.ownPrefix else { return false }
        let sought = prefix + digits
        let usable = own.flatMap { sought.lexicographicallyPrecedes($0.sought) ? nil : $0.rows }
        let rows = usable ?? view.index(prefix: prefix, from: sought)
        cost += rows.advance(to: sought)
        own = (rows, sought)
        return rows.row == sought
    }
}
