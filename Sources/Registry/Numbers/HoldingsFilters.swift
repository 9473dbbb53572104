import Numbering

/// Uses a query's digit filters and other index rows to skip from one candidate number to the next.
struct HoldingsFilters {
    /// The word whose rows are walked; empty where they are not by words.
    let word: [UInt8]
    /// What all numbers of the list start with.
    private let beginning: [UInt8]
    private let text: SearchText?
    private var lists: [NumberRows]

    /// `view` is asked where the list has more filters with rows of their own than the one whose rows are walked; `cost` grows by
    /// what that took, in rows.
    init(_ query: HoldingsQuery, _ source: HoldingsSource, word: [UInt8], in view: any LocalView, cost: inout Int) {
        self.word = word
        beginning = Array((query.digits ?? "").utf8)
        text = query.text
        lists = []
        guard let ocn = query.ocn else { return }
        var words = query.text?.words ?? []
        if case .words(_, let key) = source {
            // Those before the first word have no numbers to filter.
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
    }

    /// The first digits from a number's on that may belong to one of the list; `nil` when there are no more.
    ///
    /// `cost` grows by what it took, in rows.
    mutating func first(from digits: ArraySlice<UInt8>, _ cost: inout Int) -> ArraySlice<UInt8>? {
        guard digits.starts(with: beginning) else {
            return digits.lexicographicallyPrecedes(beginning) ? beginning[...] : nil
        }
        if let text, !text.digits.isEmpty {
            let next = text.next(from: digits)
            guard next == digits else { return next }
        }
        for place in lists.indices {
            let next = lists[place].first(from: digits, &cost)
            guard next == digits else { return next }
        }
        return digits
    }
}

/// The numbers whose rows in the index begin in one of several ways, ascending.
private struct NumberRows {
    /// The maximum number of words with a common prefix that are scanned together.
    private static let mostWords = 8
    /// What it costs to begin a walk, in rows.
    private static let beginning = 20

    private let lists: [(prefix: [UInt8], rows: any IndexRows)]

    /// `prefixes`: What stands before the digits.
    init(_ prefixes: [[UInt8]], in view: any LocalView, cost: inout Int) {
        cost += prefixes.count * Self.beginning
        lists = prefixes.map { ($0, view.index(prefix: $0, from: $0)) }
    }

    /// An OCN's numbers with a word that begins so; `nil` when there are too many such words.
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

    /// The first number's digits that are not before these; `nil` when there is none. Asked in ascending order.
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
