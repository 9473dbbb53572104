/// A pattern for dialed digits, which can also rewrite them, such as `9+(0)11(15)XXXXXXXX`.
///
/// Digits in parentheses are dropped, those before a plus sign are put in front, and a final `*` allows more digits.
struct DialPattern: Sendable {
    private let added: String
    private var places: [(digits: DigitPlace, isKept: Bool)] = []
    private let allowsMore: Bool

    static let rule = #"must be a pattern of digits, such as "6XXXXXXXX" or "9+(0)11(15)*""#

    init?(_ text: String) {
        let sides = text.split(separator: "+", maxSplits: 1, omittingEmptySubsequences: false)
        added = sides.count == 2 ? String(sides[0]) : ""
        allowsMore = text.hasSuffix("*")
        var rest = sides[sides.count - 1].dropLast(allowsMore ? 1 : 0)
        guard added.utf8.allSatisfy(FieldText.isDigit), !rest.isEmpty else { return nil }
        while let first = rest.first {
            let isKept = first != "("
            let part = isKept ? rest.prefix { $0 != "(" } : rest.dropFirst().prefix { $0 != ")" }
            guard let digits = [DigitPlace](pattern: part), isKept || part.endIndex < rest.endIndex else { return nil }
            places += digits.map { ($0, isKept) }
            rest = rest[part.endIndex...].dropFirst(isKept ? 0 : 1)
        }
    }

    /// With a `length`, the digits are only the start of a number that has so many.
    func matches(_ digits: String, length: Int? = nil) -> Bool {
        let length = length ?? digits.utf8.count
        return (allowsMore ? length >= places.count : length == places.count)
            && zip(places, digits.utf8).allSatisfy { $0.digits.admits($1 - 0x30) }
    }

    /// Returns `nil` unless the digits match.
    func rewriting(_ digits: String) -> String? {
        guard matches(digits) else { return nil }
        let kept = zip(places, digits.utf8).filter(\.0.isKept).map(\.1) + digits.utf8.dropFirst(places.count)
        return added + String(decoding: kept, as: UTF8.self)
    }
}
