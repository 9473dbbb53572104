import Numbering
import Wire

/// A search query over a carrier's numbers.
///
/// A query that consists of digits, with or without punctuation, matches anywhere in the phone number. Any other text
/// is split into words, each of which must be a case-insensitive prefix of a word in the caller name, the location or a
/// tag.
public struct SearchText: Hashable, Sendable {
    /// The text as it was typed.
    public let text: String
    /// A run of digits to find anywhere in the number. The value is empty in a word search.
    let digits: [UInt8]
    /// The searched digits as a `DigitRun`, which is used to skip to the next +1 number that contains them. The value
    /// is `nil` in a word search.
    let run: DigitRun?
    /// The words to find, uppercased.
    let words: [[UInt8]]
    private let starts: [UInt16: [String]]

    /// Parses search text. Returns `nil` if it is longer than 100 characters or contains no letter or digit.
    public init?(_ text: String) {
        guard text.utf8.count <= 400, text.count <= 100 else { return nil }
        self.text = text
        let isNumber = text.utf8.allSatisfy { (0x30...0x39).contains($0) || "\\+-(). ".utf8.contains($0) }
        digits = isNumber ? text.utf8.filter { (0x30...0x39).contains($0) } : []
        starts = CallingCode.starts(ofNational: String(decoding: digits, as: UTF8.self))
        run = digits.isEmpty ? nil : DigitRun(digits.map { $0 - 0x30 })
        words = isNumber ? [] : SearchWords.words(in: text)
        guard !digits.isEmpty || !words.isEmpty else { return nil }
    }

    /// Whether a number starts with the searched digits as its country writes them.
    func isStart(of number: TelephoneNumber) -> Bool {
        starts[number.callingCode]?.contains { number.digits.hasPrefix($0) } ?? false
    }

    /// Whether a number contains the searched digits.
    func admits(_ number: TelephoneNumber) -> Bool {
        guard !digits.isEmpty else { return true }
        let all = Array(number.digits.utf8)
        if isStart(of: number) { return true }
        guard all.count >= digits.count else { return false }
        return (0...(all.count - digits.count)).contains { all[$0..<($0 + digits.count)].elementsEqual(digits) }
    }

    /// Returns the next position at or after `digits` where a number could contain the searched digits. If the given
    /// number already contains the searched digits, returns `digits` unchanged.
    func next(from digits: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        guard let number = TelephoneNumber(utf8: digits), !admits(number) else { return digits }
        // "/" sorts after this number and before the next. Numbers under +1 have 11 digits, and are followed by numbers
        // that start with 2.
        guard digits.count == 11, digits.first == UInt8(ascii: "1") else { return digits + [UInt8(ascii: "/")] }
        return run?.first(atOrAbove: number).map { Array($0.digits.utf8)[...] } ?? [UInt8(ascii: "2")]
    }

    func admits(_ record: NumberRecord) -> Bool {
        guard admits(record.number) else { return false }
        guard !words.isEmpty else { return true }
        let own = SearchWords.words(of: NumberListing(record))
        return words.allSatisfy { word in own.contains { $0.starts(with: word) } }
    }

    /// The search words that the index can find. The others are only checked against the records.
    var indexedWords: [[UInt8]] { words.filter(WordIndex.covers) }

    /// The longest of `indexedWords`, whose rows a search follows.
    var key: [UInt8]? { indexedWords.max { $0.count < $1.count } }
}
