import Numbering

/// Selects the numbers to list. All specified filters must match.
public struct HoldingsQuery: Hashable, Sendable {
    /// The carrier whose numbers are listed. `nil` means the caller's carrier, or all carriers if the caller is a
    /// system administrator.
    public var ocn: OCN?
    /// The carriers that a bulk selection covers. With `release`, it also covers what the caller itself released.
    var carriers: Set<OCN>?
    /// The carriers whose numbers the caller may not list.
    var hidden: Set<OCN> = []
    public var areaCode: AreaCode?
    public var block: BlockPrefix?
    package var range: ClosedRange<TelephoneNumber>?
    /// The state that the numbers must be in, either now or at the time `asOf`.
    public var state: NumberState?
    public var type: LineType?
    public var text: SearchText?
    /// The carrier's own ID for a number, which must match exactly. Only the numbers' carrier can use this filter.
    public var reference: String?
    /// The customer that the numbers belong to. Only the carrier and that customer can use this filter.
    package var customer: CustomerName?
    /// A tag that the numbers must have, which must match exactly. Customers cannot use this filter.
    public var tag: String?
    package var custom: CustomFilter?
    package var release: ReleaseFilter?
    /// Whether to list only numbers in service that have no route.
    package var lacksRoute = false
    /// The point in time to query, or `nil` for the present.
    public var asOf: Timestamp?
    /// Whether the search also matches tags, which are private to the carrier.
    var findsTags = true
    /// Whether to sort by number even in a word search. Sorting a word search by number is slower.
    var isByNumber = false
    /// Whether to list the highest number first. Lists of the past are always ascending.
    public var isDescending = false
    /// The cursor from the previous page.
    public var after: HoldingsCursor?
    public var limit: Int

    public init(limit: Int) {
        self.limit = limit
    }

    /// Limits the query to what an order with these filters would cover.
    package mutating func limit(toCompanyOf caller: Caller) {
        if ocn == nil { carriers = caller.boundary.map { Set($0.ownCarriers) } }
    }

    /// The digits that all matching numbers start with, or `nil` if no number can match.
    var digits: String? {
        let starts = [areaCode?.prefix, block?.numbers.commonDigits, range?.commonDigits].compactMap(\.self)
        let longest = starts.max { $0.count < $1.count } ?? ""
        return starts.allSatisfy(longest.hasPrefix) ? longest : nil
    }

    /// Whether a filter asks for what no index row tells.
    var readsEveryRecord: Bool { tag != nil || custom != nil || release != nil }

    /// The words that a number with the wanted tag has in the index, unless it has the marker.
    var tagWords: [[UInt8]] { SearchWords.words(in: tag ?? "").filter(WordIndex.covers) }

    /// Whether the word index can find the matches among all carriers' numbers.
    var usesWords: Bool {
        asOf == nil && !isDescending && !(tagWords + (text?.indexedWords ?? [])).isEmpty
    }

    /// How many present records one page or count may read in vain.
    ///
    /// Some filters must read every candidate's record. So must a list of the numbers without a route, but a home page
    /// that asks for the first one can't wait that long.
    func examinedRecords(_ limits: RegistryLimits) -> Int {
        limits.examinedRecords * (readsEveryRecord || lacksRoute && limit > 1 ? 20 : 1)
    }

    /// Whether an index row, which has only part of the record, could match the filters.
    func admits(_ row: RegistryIndex.NumberRow) -> Bool {
        if let state, let letter = row.state, letter != RegistryIndex.letter(state) { return false }
        if let type, let letter = row.type, letter != RegistryIndex.letter(type) { return false }
        return block?.contains(row.number) != false && range?.contains(row.number) != false
            && text?.admits(row.number) != false
    }

    /// Whether a record passes all filters.
    func admits(_ record: NumberRecord, at now: Timestamp) -> Bool {
        guard block?.contains(record.number) != false, range?.contains(record.number) != false else { return false }
        if let holder = record.ocn, hidden.contains(holder) { return false }
        if let carriers, record.ocn.map(carriers.contains) != true, release?.isByRequester(record) != true {
            return false
        }
        let effective = record.effectiveState(at: now)
        let isHeld = effective != .available && state ?? effective == effective && ocn ?? record.ocn == record.ocn
        guard isHeld || release != nil && record.isJustFreed, type ?? record.type == record.type else { return false }
        guard reference.map({ $0 == record.reference?.unlessSealed }) ?? true else { return false }
        if let customer, record.customer.map({ .id($0) }) != customer { return false }
        if let tag, !record.tags.contains(tag) { return false }
        if let release, !release.admits(record) { return false }
        if let custom, !custom.admits(record) { return false }
        guard let text else { return true }
        guard !findsTags else { return text.admits(record) }
        var shown = record
        shown.tags = []
        return text.admits(shown)
    }
}

/// A position in a list of numbers: a number and, in word searches, the word that the number matched.
public struct HoldingsCursor: Hashable, Sendable, CustomStringConvertible {
    let number: TelephoneNumber
    /// The search word at this position. The value is empty unless the list uses the word index.
    let word: [UInt8]

    init(number: TelephoneNumber, word: [UInt8] = []) {
        self.number = number
        self.word = word
    }

    init(_ row: RegistryIndex.NumberRow) {
        self.init(number: row.number, word: Array(row.word))
    }

    /// Parses the format that `description` produces.
    public init?(_ text: String) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        guard (1...2).contains(parts.count), let number = TelephoneNumber(digits: parts[0]) else { return nil }
        guard parts.count == 2 else {
            self.init(number: number)
            return
        }
        let word = Hexadecimal.decode(String(parts[1]))
        guard let word, !word.isEmpty, word.count <= SearchWords.maximumLength else { return nil }
        self.init(number: number, word: word)
    }

    /// The number's digits, followed by a period and the word in hexadecimal if there is a word.
    public var description: String {
        word.isEmpty ? number.digits : number.digits + "." + Hexadecimal.encode(word)
    }
}
