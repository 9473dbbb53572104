import Numbering
import Paxos
import Replication
import Wire

/// The index rows for `SearchWords`. No rule depends on them, so a store may write them after it acknowledges a change.
public enum WordIndex {
    public static let prefix = IndexPrefix.numberByWord.bytes
    /// The word that gets no row. It ends nearly every location, so it wouldn't narrow a search. The rows that
    /// earlier releases wrote for it are never read, and only an erasure deletes them.
    private static let country = Array("USA".utf8)

    /// Stands for the words that have no row: those beyond a number's first `SearchWords.maximumCount`, and all those
    /// of a number without a carrier. It is no word, so no search can name it.
    static let marker = Array("*".utf8)
    /// The prefix of the rows of the numbers that have words but no carrier.
    static let withoutCarrier = prefix + "----".utf8 + marker + ".".utf8

    /// Calls `body` with each row of a version. This is a pure function.
    @Sendable
    public static func forEachRow(of key: RegisterKey, _ version: Version, _ body: ([UInt8]) -> Void) {
        guard RegisterKeys.kind(of: key) == .number, let record = RegistryIndex.listing(version.content),
            record.state != .available
        else { return }
        var words = SearchWords.words(of: record)
        guard !words.isEmpty else { return }
        guard let ocn = record.ocn else { return body(withoutCarrier + record.number.digits.utf8) }
        if words.count == SearchWords.maximumCount { words.append(marker) }
        // The rows differ only in their word, so they share one buffer.
        var row = RegistryIndex.words(of: ocn, [], digits: record.number.digits)
        var place = RegistryIndex.wordStart..<RegistryIndex.wordStart
        for word in words where word != country {
            row.replaceSubrange(place, with: word)
            place = place.lowerBound..<place.lowerBound + word.count
            body(row)
        }
    }

    static func isMarker(_ row: [UInt8]) -> Bool { row.dropFirst(RegistryIndex.wordStart).starts(with: marker) }

    /// Whether every word that begins with these bytes has a row.
    static func covers(_ beginning: [UInt8]) -> Bool { !country.starts(with: beginning) }
}
