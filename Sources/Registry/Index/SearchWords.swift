import Numbering
import Wire

/// Extracts the words that a number can be searched by, from its caller name, location and tags.
enum SearchWords {
    /// The maximum length of an indexed word, in bytes. Longer words are truncated in the index and are found by their
    /// prefix.
    static let maximumLength = 16
    /// The maximum number of words indexed for one record.
    static let maximumCount = 24

    /// Returns a record's distinct words, uppercased and sorted.
    static func words(of record: NumberListing) -> [[UInt8]] {
        guard record.cnam != nil || record.location != nil || !record.tags.isEmpty else { return [] }
        var words: [[UInt8]] = []
        words.reserveCapacity(8)
        func add(_ word: [UInt8]) {
            if words.count < maximumCount, !words.contains(word) { words.append(word) }
        }
        if let cnam = record.cnam { forEachWord(in: cnam, add) }
        if let location = record.location?.unlessSealed { forEachWord(in: location, add) }
        for tag in record.tags where !tag.isSealed { forEachWord(in: tag, add) }
        words.sort { $0.lexicographicallyPrecedes($1) }
        return words
    }

    /// Splits text into uppercased words, keeping their order. A word consists of letters and digits in any script.
    static func words(in text: String) -> [[UInt8]] {
        var words: [[UInt8]] = []
        forEachWord(in: text) { words.append($0) }
        return words
    }

    private static func forEachWord(in text: String, _ body: ([UInt8]) -> Void) {
        var text = text
        // Every node runs this code for every allocation that has a caller name or location, and nearly all such text
        // is ASCII.
        let isASCII = text.withUTF8 { bytes in
            guard bytes.allSatisfy({ $0 < 0x80 }) else { return false }
            forEachWord(inASCII: bytes, body)
            return true
        }
        guard !isASCII else { return }
        for word in text.split(whereSeparator: { !$0.isLetter && !$0.isNumber }) {
            var bytes = Array(word.uppercased().utf8)
            if bytes.count > maximumLength {
                bytes.removeLast(bytes.count - maximumLength)
                // Do not truncate in the middle of a character.
                while let last = bytes.last, last & 0xC0 == 0x80 { bytes.removeLast() }
                if let last = bytes.last, last >= 0xC0 { bytes.removeLast() }
            }
            body(bytes)
        }
    }

    private static func forEachWord(inASCII text: UnsafeBufferPointer<UInt8>, _ body: ([UInt8]) -> Void) {
        var start = 0
        for end in 0...text.count {
            if end < text.count, isLetterOrDigit(text[end]) { continue }
            if start < end {
                body((start..<min(end, start + maximumLength)).map { text[$0] >= 0x61 ? text[$0] - 0x20 : text[$0] })
            }
            start = end + 1
        }
    }

    private static func isLetterOrDigit(_ byte: UInt8) -> Bool {
        (0x30...0x39).contains(byte) || (0x41...0x5A).contains(byte) || (0x61...0x7A).contains(byte)
    }
}
