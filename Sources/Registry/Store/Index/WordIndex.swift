import Numbering
import Wire

/// The index rows for `SearchWords`.
enum WordIndex {
    private static let prefix = IndexPrefix.numberByWord.bytes
    /// The word that gets no row. It ends nearly every location, so it wouldn't narrow a search.
    private static let country = Array("USA".utf8)

    /// Stands for the words that have no row: those beyond a number's first `SearchWords.maximumCount`, and all those
    /// of a number without a carrier. It is no word, so no search can name it.
    static let marker = Array("*".utf8)
    /// The prefix of the rows of the numbers that have words but no carrier.
    static let withoutCarrier = prefix + "----".utf8 + marker + ".".utf8

    /// Calls `body` with each row of a number.
    static func forEachRow(of record: NumberListing, _ body: (UnsafeRawBufferPointer) -> Void) {
        guard record.state != .available else { return }
        let number: TelephoneNumber = record.number
        guard let ocn = record.ocn else {
            if !SearchWords.words(of: record).isEmpty { (withoutCarrier + number.digits.utf8).withUnsafeBytes(body) }
            return
        }
        // Every node does this for every number, so the rows share one buffer. They differ only in their word.
        let start: Int = RegistryIndex.wordStart
        withUnsafeTemporaryAllocation(byteCount: start + SearchWords.maximumLength + 16, alignment: 1) { row in
            row[0] = prefix[0]
            row.storeBytes(of: ocn.packed.bigEndian, toByteOffset: 1, as: UInt32.self)
            number.withDigits(after: UInt8(ascii: ".")) { digits in
                func add(_ word: UnsafeBufferPointer<UInt8>) {
                    guard word.count != country.count || !word.elementsEqual(country) else { return }
                    let middle: Int = start + word.count
                    UnsafeMutableRawBufferPointer(rebasing: row[start...]).copyMemory(
                        from: UnsafeRawBufferPointer(word)
                    )
                    UnsafeMutableRawBufferPointer(rebasing: row[middle...]).copyMemory(from: digits)
                    body(UnsafeRawBufferPointer(rebasing: row[..<(middle + digits.count)]))
                }
                let count: Int = SearchWords.forEachWord(of: record, add)
                if count == SearchWords.maximumCount { marker.withUnsafeBufferPointer(add) }
            }
        }
    }

    static func isMarker(_ row: [UInt8]) -> Bool { row.dropFirst(RegistryIndex.wordStart).starts(with: marker) }

    /// Whether every word that begins with these bytes has a row.
    static func covers(_ beginning: [UInt8]) -> Bool { !country.starts(with: beginning) }
}
