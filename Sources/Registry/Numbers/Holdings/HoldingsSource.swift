import Numbering
import Replication

/// The source of candidates for a list of numbers: the smallest set of index rows that covers all matching numbers.
enum HoldingsSource {
    /// All number records that start with these digits.
    case registers(digits: String)
    /// An OCN's numbers.
    case holdings(OCN, digits: String)
    /// The numbers in a state other than assigned, for one carrier or for all carriers.
    case state(NumberState, OCN?, digits: String)
    /// A carrier's numbers that have a word with this prefix, sorted by word and then by number.
    case words(OCN, [UInt8])
    /// An OCN's numbers with this reference.
    case reference(OCN, String, digits: String)
    /// The numbers of an OCN's customer.
    case customer(CustomerID, digits: String)
    /// The numbers that have words but no carrier.
    case wordsWithoutCarrier(digits: String)
    /// An OCN's present and past numbers.
    case everHeld(OCN, digits: String)

    /// Chooses the best source for a query whose matching numbers all start with `digits`.
    init(_ query: HoldingsQuery, digits: String) {
        if query.asOf != nil {
            self = query.ocn.map { .everHeld($0, digits: digits) } ?? .registers(digits: digits)
        } else if let ocn = query.ocn ?? query.release?.formerCarrier, query.release?.findsFreed == true {
            self = .everHeld(ocn, digits: digits)
        } else if let ocn = query.ocn, let reference = query.reference {
            self = .reference(ocn, reference, digits: digits)
        } else if case .id(let customer)? = query.customer {
            self = .customer(customer, digits: digits)
        } else if !query.isByNumber, !query.isDescending, let ocn = query.ocn, let word = query.text?.key {
            self = .words(ocn, word)
        } else if let state = query.state, state != .assigned, state != .available {
            self = .state(state, query.ocn, digits: digits)
        } else if let ocn = query.ocn {
            self = .holdings(ocn, digits: digits)
        } else {
            self = .registers(digits: digits)
        }
    }

    /// The prefix that the source's index rows share. The prefix is empty for a scan of the records themselves.
    var prefix: [UInt8] {
        switch self {
        case .registers: []
        case .words(let ocn, let word): RegistryIndex.words(of: ocn, beginningWith: word)
        case .holdings(_, let digits), .everHeld(_, let digits), .state(_, _, let digits),
            .wordsWithoutCarrier(let digits), .reference(_, _, let digits), .customer(_, let digits):
            row(at: digits, [])
        }
    }

    /// Returns a row that sorts after all rows of the cursor's number and before those of the next number.
    func row(behind cursor: HoldingsCursor) -> [UInt8] {
        // "/" sorts after "." and before the digits.
        row(at: cursor.number.digits + "/", cursor.word)
    }

    /// Returns the prefix of a number's rows. In the word index, the prefix covers only the rows for `word`.
    func row(at digits: String, _ word: [UInt8]) -> [UInt8] {
        switch self {
        case .registers: []
        case .holdings(let ocn, _), .everHeld(let ocn, _): RegistryIndex.holdings(of: ocn, digits: digits)
        case .state(let state, let ocn?, _): RegistryIndex.holdings(of: ocn, in: state, digits: digits)
        case .state(let state, nil, _): RegistryIndex.numbers(in: state, digits: digits)
        case .words(let ocn, _): RegistryIndex.words(of: ocn, word, digits: digits)
        case .wordsWithoutCarrier: WordIndex.withoutCarrier + digits.utf8
        case .reference(let ocn, let reference, _): RegistryIndex.numbers(of: ocn, by: reference, digits: digits)
        case .customer(let customer, _): RegistryIndex.numbers(of: customer, digits: digits)
        }
    }
}
