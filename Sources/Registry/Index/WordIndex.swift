import Numbering
import Paxos
import Replication
import Wire

/// The index rows for `SearchWords`. No rule depends on them, so a store may write them after it acknowledges a change.
///
/// A number has a row for each of its words, except for the state and country of a location such as
/// `New York, NY 10025, USA`. Those get a *link* to the postal code's first three characters, such as `NY/100`, which
/// all of the carrier's numbers there share. Links are too coarse to be personal, and are never deleted. `WordRows`
/// follows them.
public enum WordIndex {
    public static let prefix = IndexPrefix.numberByWord.bytes
    /// The separator in a link. It sorts after the "." of a number's row, and before all letters and digits.
    static let link = UInt8(ascii: "/")
    static let linkLength = 3

    /// Returns the rows to write for a version. This is a pure function.
    @Sendable
    public static func rows(of key: RegisterKey, _ version: Version) -> [[UInt8]] {
        rows(of: key, version, isLinking: true)
    }

    /// Returns a row for each of a version's words, as releases before 0.4.0 wrote them. This is a pure function.
    @Sendable
    public static func ownRows(of key: RegisterKey, _ version: Version) -> [[UInt8]] {
        rows(of: key, version, isLinking: false)
    }

    private static func rows(of key: RegisterKey, _ version: Version, isLinking: Bool) -> [[UInt8]] {
        guard RegisterKeys.kind(of: key) == .number, let record = RegistryIndex.listing(version.content),
            record.state != .available, let ocn = record.ocn
        else { return [] }
        let words = SearchWords.words(of: record)
        guard !words.isEmpty else { return [] }
        let digits = record.number.digits
        let area = isLinking ? PostalArea(of: record, words) : nil
        return words.map { word in
            guard let area, word == area.state || word == area.country else {
                return RegistryIndex.words(of: ocn, word, digits: digits)
            }
            var row = RegistryIndex.words(of: ocn, beginningWith: word)
            row.append(link)
            row += area.code.prefix(linkLength)
            return row
        }
    }

    /// Whether a search for `key` should list a number at a row with this word. A number has a row for each word that
    /// begins with `key`, and is listed only at the first.
    static func lists(_ record: NumberListing, at word: [UInt8], searching key: [UInt8]) -> Bool {
        let words = SearchWords.words(of: record)
        guard let first = words.first(where: { $0.starts(with: key) }) else { return false }
        return word == first || PostalArea(of: record, words).map { word == first + [link] + $0.code } ?? false
    }
}

/// The last words of a location that ends as the registry writes it, such as `NY 10025, USA` or `ON K1A 0B1, Canada`.
private struct PostalArea {
    private static let countries = SearchWords.words(in: "USA Canada")

    let state: [UInt8]
    /// The first word of the postal code.
    let code: [UInt8]
    let country: [UInt8]

    /// Returns `nil` unless the location has that form and `words`, the record's indexed words, include the code.
    init?(of record: NumberListing, _ words: [[UInt8]]) {
        guard let location = record.location else { return nil }
        let tail = SearchWords.words(in: location).suffix(4)
        guard let country = tail.last, Self.countries.contains(country),
            let place = tail.dropLast(2).lastIndex(where: { $0.count == 2 }), Self.shape(tail[place]) == "AA",
            ["99999", "A9A"].contains(Self.shape(tail[place + 1])), words.contains(tail[place + 1])
        else { return nil }
        (state, code, self.country) = (tail[place], tail[place + 1], country)
    }

    /// Replaces a word's letters with "A" and its digits with "9". Links outlive an erasure, so text such as
    /// `Apt 4B, 221 Baker, USA` must not get one.
    private static func shape(_ word: [UInt8]) -> String {
        String(decoding: word.map { $0 >= 0x80 ? $0 : UInt8(ascii: $0 <= 0x39 ? "9" : "A") }, as: UTF8.self)
    }
}
