import Numbering

/// Consecutive telephone numbers, as people write them in lists. The elements are the numbers as unformatted text.
///
/// Examples are `2125550100-0199`, `212-555-0100 to 212-555-0199` and `212-555-01XX`.
public struct NumberRange: RandomAccessCollection, Hashable, Sendable {
    /// The maximum count of one range, which is ten CO codes. A longer range is most likely a typing mistake.
    public static let countLimit = 100_000

    private let first: Digits
    public let endIndex: Int
    public var startIndex: Int { 0 }

    public subscript(index: Int) -> String { first.text(first.value + index) }

    /// Parses a range in one piece of text. Returns `nil` if the text is not written as a range.
    public init?(_ text: String) throws(Problem) {
        // Almost every text is a single number, so rule those out cheaply.
        var written: String = text
        guard written.withUTF8(Self.mayBeRange) else { return nil }
        let text = text.lowercased()
        if let (first, last) = Self.wildcardEnds(text) {
            try self.init(first, last.value)
            return
        }
        guard text.count(where: \.isNumber) > 10 else { return nil }
        for (left, right, isHyphen) in Self.splits(text) {
            guard let first = Digits(left), let last = first.end(right) else { continue }
            // Outside North America, a number has no fixed length, and a hyphen often precedes its last digits.
            guard first.isNorthAmerican || (first.count >= 8 && (!isHyphen || last.isWhole)) else { continue }
            try self.init(first, last.value)
            return
        }
        return nil
    }

    /// Creates a range from its first number and either its last number or the last digits of that number.
    init(first: String, last: String) throws(Problem) {
        guard let first = Digits(first[...]), let last = first.end(last[...]) else { throw .unreadable }
        try self.init(first, last.value)
    }

    init(first: String, count: Int) throws(Problem) {
        guard let first = Digits(first[...]) else { throw .unreadable }
        guard count <= Self.countLimit else { throw .tooLong }
        try self.init(first, first.value + count - 1)
    }

    private init(_ first: Digits, _ last: Int) throws(Problem) {
        guard last >= first.value else { throw .backward }
        guard last - first.value < Self.countLimit else { throw .tooLong }
        self.first = first
        endIndex = last - first.value + 1
    }

    public enum Problem: Error, Hashable, Sendable {
        case backward
        case tooLong
        case unreadable

        /// The rule that the range breaks, to follow the name of a field.
        public var rule: String {
            switch self {
            case .backward: "must not be a range that ends before it starts"
            case .tooLong: "must not be a range of more than \(NumberRange.countLimit) numbers"
            case .unreadable: "must be a range whose ends are telephone numbers of the same length"
            }
        }
    }

    // MARK: - Notation

    /// The words that stand between the ends of a range.
    static let words: Set<String> = ["to", "through", "thru", "till", "until", "..", "...", "\u{2026}", "~"]

    private static func mayBeRange(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        let isDigit = { (byte: UInt8) in (0x30...0x39).contains(byte) }
        return !text.dropFirst().allSatisfy(isDigit) && text.count <= 4 * NumberText.longestText
            && (text.count(where: isDigit) > 10 || text.contains { $0 > 0x39 || $0 == UInt8(ascii: "*") })
    }

    /// Returns the ends of `212-555-01XX`, or `nil` for other text.
    private static func wildcardEnds(_ text: String) -> (Digits, Digits)? {
        let isWildcard = { (character: Character) in character == "x" || character == "*" }
        guard let start = text.firstIndex(where: isWildcard), !text.contains(where: { $0.isLetter && $0 != "x" }),
            !text[start...].contains(where: \.isNumber),
            let first = Digits(String(text.map { isWildcard($0) ? "0" : $0 })[...]),
            let last = Digits(String(text.map { isWildcard($0) ? "9" : $0 })[...])
        else { return nil }
        // The count rules out the `x` that introduces an extension.
        let isNational = first.count >= 9 && first.text(first.value).first == "0"
        return first.isNorthAmerican || isNational || (first.hasPlus && first.text(first.value).prefix(2) != "+1")
            ? (first, last) : nil
    }

    /// Returns every way to divide the text at a word or a dash.
    private static func splits(_ text: String) -> [(Substring, Substring, isHyphen: Bool)] {
        var splits: [(Substring, Substring, isHyphen: Bool)] = []
        var start = text.startIndex
        while let gap = text[start...].firstIndex(where: { !$0.isNumber }) {
            start = text[gap...].firstIndex(where: \.isNumber) ?? text.endIndex
            let mark = text[gap..<start].filter { !$0.isWhitespace && !"()+".contains($0) }
            let isHyphen = (1...2).contains(mark.count) && mark.unicodeScalars.allSatisfy(isDash)
            guard isHyphen || words.contains(String(mark.unicodeScalars.filter { !isDash($0) })) else { continue }
            let right = text[gap..<start].firstIndex { "(+".contains($0) } ?? start
            splits.append((text[..<gap], text[right...], isHyphen))
        }
        return splits
    }

    private static func isDash(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.generalCategory == .dashPunctuation || scalar == "\u{2212}"
    }

    /// One end of a range.
    private struct Digits: Hashable {
        let value: Int
        let count: Int
        let hasPlus: Bool

        init?(_ text: Substring) {
            // Keep the 011 of a short number, because only the node knows whether it is an area code at home.
            let text = String(text)
            let asDialed = text.first(where: \.isNumber) == "0" ? try? NumberText(text, in: nil) : nil
            guard let number = asDialed.flatMap({ $0.digits.count <= 12 ? $0 : nil }) ?? NumberText(anywhere: text),
                number.digits.utf8.count <= TelephoneNumber.maximumDigitCount, let value = Int(number.digits)
            else { return nil }
            (self.value, count, hasPlus) = (value, number.digits.utf8.count, number.hasCountryCode)
        }

        var isNorthAmerican: Bool {
            count == 11
                ? value / 1_000_000_000 - 10 >= 2 && value < 20_000_000_000
                : count == 10 && !hasPlus && value >= 2_000_000_000
        }

        /// Parses the other end, which may repeat only the last digits.
        func end(_ text: Substring) -> (value: Int, isWhole: Bool)? {
            guard let last = Digits(text) else { return nil }
            if isNorthAmerican, last.isNorthAmerican {
                return (value - value % 10_000_000_000 + last.value % 10_000_000_000, true)
            }
            if last.count == count { return (last.value, true) }
            guard !last.hasPlus, last.count <= (isNorthAmerican ? 4 : 6) || last.count == 7, last.count < count else {
                return nil
            }
            let power = (0..<last.count).reduce(1) { power, _ in power * 10 }
            return (value - value % power + last.value, false)
        }

        func text(_ value: Int) -> String {
            let digits = String(value)
            return (hasPlus ? "+" : "") + String(repeating: "0", count: Swift.max(count - digits.utf8.count, 0))
                + digits
        }
    }
}
