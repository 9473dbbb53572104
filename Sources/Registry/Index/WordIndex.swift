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

    /// Returns the rows for a version. This is a pure function.
    @Sendable
    public static func rows(of key: RegisterKey, _ version: Version) -> [[UInt8]] {
        guard RegisterKeys.kind(of: key) == .number, let record = RegistryIndex.listing(version.content),
            record.state != .available, let ocn = record.ocn
        else { return [] }
        let words = SearchWords.words(of: record)
        guard !words.isEmpty else { return [] }
        let digits = record.number.digits
        return words.compactMap { $0 == country ? nil : RegistryIndex.words(of: ocn, $0, digits: digits) }
    }

    /// Whether every word that begins with these bytes has a row.
    static func covers(_ beginning: [UInt8]) -> Bool { !country.starts(with: beginning) }
}
