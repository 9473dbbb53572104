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

    /// Calls `body` with each row of a version. This is a pure function.
    @Sendable
    public static func forEachRow(of key: RegisterKey, _ version: Version, _ body: ([UInt8]) -> Void) {
        guard RegisterKeys.kind(of: key) == .number, let record = RegistryIndex.listing(version.content),
            record.state != .available, let ocn = record.ocn
        else { return }
        let words = SearchWords.words(of: record)
        guard !words.isEmpty else { return }
        // The rows differ only in their word, so they share one buffer.
        var row = RegistryIndex.words(of: ocn, [], digits: record.number.digits)
        var place = RegistryIndex.wordStart..<RegistryIndex.wordStart
        for word in words where word != country {
            row.replaceSubrange(place, with: word)
            place = place.lowerBound..<place.lowerBound + word.count
            body(row)
        }
    }

    /// Whether every word that begins with these bytes has a row.
    static func covers(_ beginning: [UInt8]) -> Bool { !country.starts(with: beginning) }
}
