import Numbering
import Paxos
import Replication
import Wire

/// The secondary index. Each node's store derives these rows from the chosen versions that it holds.
/// `IndexPrefix` lists the kinds of rows, and `RegistryIndex+Derivation.swift` says which ones a version has.
///
/// States and types are one letter each. The "." character sorts before the digits, so an OCN's rows are contiguous and
/// sorted by the numbers' digits. A row is only a hint, and the record is authoritative. Rows reflect the stored state
/// and type, so a number whose reservation or aging period has expired still appears in its old state.
public enum RegistryIndex {
    static let stop = UInt8(ascii: ".")
    /// The separator after a reference, which never contains a newline.
    private static let lineEnd = UInt8(ascii: "\n")
    /// Where the word begins in a row of `WordIndex`, after the prefix and the OCN.
    static let wordStart = 5
    /// The length of the prefix of a row that indexes numbers by customer: the letter, the OCN and the customer code.
    static let customerHead = 13

    // MARK: - Row prefixes

    /// The prefix for an OCN's numbers that start with `digits`.
    static func holdings(of ocn: OCN, digits: String) -> [UInt8] { row(.holding, ocn, digits) }

    /// The prefix for all carriers' numbers, sorted by carrier.
    static let allHoldings = IndexPrefix.holding.bytes

    /// The prefix for all numbers in a state other than assigned, sorted by state.
    static let allUnassigned = IndexPrefix.numberByState.bytes

    /// The prefix for an OCN's numbers in a state other than assigned.
    static func holdings(of ocn: OCN, in state: NumberState, digits: String) -> [UInt8] {
        var row = row(.holdingByState, ocn, "")
        row.append(letter(state))
        row.append(contentsOf: digits.utf8)
        return row
    }

    /// The prefix for all carriers' numbers in a state other than assigned.
    static func numbers(in state: NumberState, digits: String) -> [UInt8] {
        allUnassigned + [letter(state)] + digits.utf8
    }

    /// The prefix for an OCN's numbers with a word that starts with `word`.
    static func words(of ocn: OCN, beginningWith word: [UInt8]) -> [UInt8] { row(.numberByWord, ocn, "") + word }

    /// The row prefix for an OCN's numbers that have the given search word. If `digits` is a complete number, the
    /// result is a complete index row.
    static func words(of ocn: OCN, _ word: [UInt8], digits: String) -> [UInt8] {
        words(of: ocn, beginningWith: word) + [stop] + digits.utf8
    }

    /// The prefix for an OCN's numbers that have a reference and start with `digits`.
    static func numbers(of ocn: OCN, by reference: String, digits: String) -> [UInt8] {
        row(.numberByReference, ocn, reference) + [lineEnd] + digits.utf8
    }

    /// Turns a row or prefix of a customer's numbers into one that also covers its former numbers.
    static func everHeld(_ row: [UInt8]) -> [UInt8] { IndexPrefix.customerHistory.bytes + row.dropFirst() }

    /// The prefix for an OCN's former numbers that start with `digits`.
    static func pastHoldings(of ocn: OCN, digits: String) -> [UInt8] { row(.pastHolding, ocn, digits) }

    /// The prefix for one OCN's former numbers, or for all carriers' former numbers.
    static func pastHoldings(of ocn: OCN?) -> [UInt8] {
        ocn.map { row(.pastHolding, $0, "") } ?? IndexPrefix.pastHolding.bytes
    }

    /// Returns the OCN in a former-holder row.
    static func pastHolder(of row: [UInt8]) -> OCN? {
        IndexPrefix(of: row) == .pastHolding && row.count > 5 ? OCN(String(decoding: row[1..<5], as: UTF8.self)) : nil
    }

    /// The prefix for an OCN's blocks that start with `prefix`.
    static func blocks(of ocn: OCN, prefix: String) -> [UInt8] { row(.blockByHolder, ocn, prefix) }

    /// The prefix for unfinished jobs.
    static let unfinishedJobs = IndexPrefix.unfinishedJob.bytes

    /// Returns the key of the job that a row refers to.
    static func job(of row: [UInt8]) -> RegisterKey? {
        row.starts(with: unfinishedJobs)
            ? RegisterKey(checking: String(decoding: row.dropFirst(), as: UTF8.self)) : nil
    }

    /// Starts a row, with room for a holding's state and type.
    private static func row(_ prefix: IndexPrefix, _ ocn: OCN, _ rest: String) -> [UInt8] {
        var rest = rest
        var row: [UInt8] = []
        row.reserveCapacity(5 + rest.utf8.count + 3)
        for byte in prefix.rawValue.utf8 { row.append(byte) }
        withUnsafeBytes(of: ocn.packed.bigEndian) { row.append(contentsOf: $0) }
        rest.withUTF8 { row.append(contentsOf: $0) }
        return row
    }

    /// The prefix for blocks that are being transferred.
    static let changingBlocks = IndexPrefix.changingBlock.bytes

    /// Returns the block in a row for a block whose holder is changing.
    static func changingBlock(_ row: [UInt8]) -> BlockPrefix? {
        row.starts(with: changingBlocks) ? BlockPrefix(String(decoding: row.dropFirst(), as: UTF8.self)) : nil
    }

    // MARK: - Reading rows

    /// A parsed index row that refers to a number.
    struct NumberRow {
        let number: TelephoneNumber
        /// The number's digits, as they appear in the row.
        let digits: ArraySlice<UInt8>
        /// The state's letter, or `nil` if the row does not include it.
        let state: UInt8?
        /// The type's letter, or `nil` if the row does not include it.
        let type: UInt8?
        /// The search word, which is empty if the row does not include one.
        let word: ArraySlice<UInt8>

        init?(digits: ArraySlice<UInt8>, state: UInt8? = nil, type: UInt8? = nil, word: ArraySlice<UInt8> = []) {
            guard let number = TelephoneNumber(utf8: digits) else { return nil }
            self.number = number
            self.digits = digits
            self.state = state
            self.type = type
            self.word = word
        }
    }

    /// Parses a row, or returns `nil` if it does not refer to a number.
    static func read(_ row: [UInt8]) -> NumberRow? {
        switch IndexPrefix(of: row) {
        case .holding:
            guard let end = row.lastIndex(of: stop), end > 5, end + 2 < row.count else { return nil }
            return NumberRow(digits: row[5..<end], state: row[end + 1], type: row[end + 2])
        case .holdingByState:
            return row.count > 6 ? NumberRow(digits: row[6...], state: row[5]) : nil
        case .numberByState:
            return row.count > 2 ? NumberRow(digits: row[2...], state: row[1]) : nil
        case .numberByWord:
            guard let end = row.lastIndex(of: stop), end > wordStart else { return nil }
            return NumberRow(digits: row[(end + 1)...], word: WordIndex.isMarker(row) ? [] : row[wordStart..<end])
        case .numberByReference:
            return row.lastIndex(of: lineEnd).flatMap { NumberRow(digits: row[($0 + 1)...]) }
        case .numberByCustomer:
            return row.count > customerHead ? NumberRow(digits: row[customerHead...]) : nil
        case .pastHolding:
            return row.count > 5 ? NumberRow(digits: row[5...]) : nil
        default:
            return nil
        }
    }

    /// If one of `carriers` follows the prefix in a row of ports or port orders, returns a position after all of its rows.
    static func end(of carriers: Set<OCN>, at row: [UInt8], under prefix: [UInt8]) -> [UInt8]? {
        let code = row.dropFirst(prefix.count).prefix(4)
        guard !carriers.isEmpty, let ocn = OCN(String(decoding: code, as: UTF8.self)), carriers.contains(ocn) else {
            return nil
        }
        return prefix + Array(code) + [UInt8(ascii: "~")]
    }

    /// Returns the block in a row that indexes blocks by holder.
    static func prefix(of row: [UInt8]) -> BlockPrefix? {
        row.count > 5 && IndexPrefix(of: row) == .blockByHolder
            ? BlockPrefix(String(decoding: row[5...], as: UTF8.self)) : nil
    }

    // MARK: - Letters

    static func letter(_ state: NumberState) -> UInt8 {
        switch state {
        case .available: UInt8(ascii: "v")
        case .reserved: UInt8(ascii: "r")
        case .assigned: UInt8(ascii: "a")
        case .suspended: UInt8(ascii: "s")
        case .aging: UInt8(ascii: "g")
        case .intermediate: UInt8(ascii: "i")
        case .administrative: UInt8(ascii: "m")
        case .quarantined: UInt8(ascii: "q")
        }
    }

    static func letter(_ type: LineType?) -> UInt8 {
        switch type {
        case nil: UInt8(ascii: "-")
        case .mobile: UInt8(ascii: "m")
        case .landline: UInt8(ascii: "l")
        case .voip: UInt8(ascii: "v")
        case .tollfree: UInt8(ascii: "t")
        case .nongeographic: UInt8(ascii: "n")
        }
    }
}
