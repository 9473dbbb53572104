import Numbering

/// Uses a query's digit filters and other index rows to skip from one candidate number to the next.
struct HoldingsFilters {
    /// The search word whose index rows are being scanned. The value is empty unless the scan uses the word index.
    let word: [UInt8]
    /// The prefix that all numbers in the list share.
    private let beginning: [UInt8]
    private let text: SearchText?
    private var lists: [NumberRows]
    /// After this many rounds through the lists, the caller gets to check its budget.
    private static let mostRounds: Int = 32

    /// Creates the filters for a query. Indexed filters other than the one that drives the scan are read from `view`,
    /// and the number of rows read is added to `cost`.
    init(_ query: HoldingsQuery, _ source: HoldingsSource, word: [UInt8], in view: any LocalView, cost: inout Int) {
        self.word = word
        beginning = Array((query.digits ?? "").utf8)
        text = query.text
        lists = []
        guard let ocn = query.ocn else { return }
        var words = query.text?.indexedWords ?? []
        if case .words(_, let key) = source {
            // Before the first search word is reached, there are no numbers to filter.
            guard !word.isEmpty else { return }
            if let place = words.firstIndex(of: key) { words.remove(at: place) }
            if let state = query.state, state != .assigned, state != .available {
                let prefix = RegistryIndex.holdings(of: ocn, in: state, digits: "")
                lists.append(NumberRows([prefix], in: view, cost: &cost))
            }
        }
        for word in words {
            if let rows = NumberRows(words: word, of: ocn, in: view, cost: &cost) { lists.append(rows) }
        }
        for word in query.tagWords {
            let prefixes = [word, WordIndex.marker].map { RegistryIndex.words(of: ocn, $0, digits: "") }
            lists.append(NumberRows(prefixes, in: view, cost: &cost))
        }
    }

    /// Returns the first digits at or after `digits` that may belong to a matching number, or `nil` if there are no
    /// more. Adds the number of rows read to `cost`.
    mutating func first(from digits: ArraySlice<UInt8>, _ cost: inout Int) -> ArraySlice<UInt8>? {
        guard digits.starts(with: beginning) else {
            return digits.lexicographicallyPrecedes(beginning) ? beginning[...] : nil
        }
        if let text, !text.digits.isEmpty {
            let next = text.next(from: digits)
            guard next == digits else { return next }
        }
        // The caller's rows can be all of a carrier's numbers, so the sparser lists first look for a number that they share.
        var candidate = digits
        for _ in 0..<Self.mostRounds {
            let start = candidate
            for list in lists {
                guard let next = list.first(from: candidate, &cost) else { return nil }
                candidate = next
            }
            if candidate == start { break }
        }
        return candidate
    }
}

/// Iterates in ascending order over the numbers whose index rows begin with any of several prefixes.
private struct NumberRows {
    /// The maximum number of words with a common prefix that are scanned together.
    private static let mostWords = 8
    /// The cost of starting an index scan, expressed as an equivalent number of rows read.
    private static let beginning = 20

    private let lists: [(prefix: [UInt8], rows: any IndexRows)]

    /// Creates an iterator from the row prefixes that precede the digits.
    init(_ prefixes: [[UInt8]], in view: any LocalView, cost: inout Int) {
        cost += prefixes.count * Self.beginning
        lists = prefixes.map { ($0, view.index(prefix: $0, from: $0)) }
    }

    /// Creates an iterator over a carrier's numbers that have a word with the given prefix. Returns `nil` if too many
    /// words match.
    init?(words beginning: [UInt8], of ocn: OCN, in view: any LocalView, cost: inout Int) {
        cost += Self.beginning
        let prefix = RegistryIndex.words(of: ocn, beginningWith: beginning)
        let rows = view.index(prefix: prefix, from: prefix)
        var prefixes: [[UInt8]] = []
        while let row = rows.row {
            guard prefixes.count < Self.mostWords, let word = RegistryIndex.read(row)?.word else { return nil }
            prefixes.append(RegistryIndex.words(of: ocn, Array(word), digits: ""))
            cost += rows.advance(to: RegistryIndex.words(of: ocn, Array(word), digits: "~"))
        }
        self.init(prefixes, in: view, cost: &cost)
    }

    /// Returns the digits of the first number at or after `digits`, or `nil` if there is none. Successive calls must
    /// pass `digits` in ascending order.
    func first(from digits: ArraySlice<UInt8>, _ cost: inout Int) -> ArraySlice<UInt8>? {
        var first: ArraySlice<UInt8>?
        for (prefix, rows) in lists {
            cost += rows.advance(to: prefix + digits)
            guard let found = rows.row?.dropFirst(prefix.count) else { continue }
            if first.map({ found.lexicographicallyPrecedes($0) }) ?? true { first = found }
        }
        return first
    }
}
