import Wire

/// Extracts the words that a number can be searched by, from its caller name, location and tags.
enum SearchWords {
    /// The maximum length of an indexed word, in bytes. Longer words are found by their prefix.
    static let maximumLength = 16
    /// The maximum number of words indexed for one record.
    static let maximumCount = 24

    /// Returns a record's distinct words, uppercased and sorted.
    static func words(of record: NumberListing) -> [[UInt8]] {
        guard record.cnam != nil || record.location != nil || !record.tags.isEmpty else { return [] }
        var words: [[UInt8]] = []
        for text in [record.cnam, record.location].compactMap({ $0 }) + record.tags {
            for word in Self.words(in: text) where !words.contains(word) && words.count < maximumCount {
                words.append(word)
            }
        }
        return words.sorted { $0.lexicographicallyPrecedes($1) }
    }

    /// Splits text into uppercased words, keeping their order. A word consists of letters and digits in any script.
    static func words(in text: String) -> [[UInt8]] {
        // This runs for every allocation with a caller name, and nearly all names are ASCII.
        if text.utf8.allSatisfy({ $0 < 0x80 }) { return asciiWords(in: text) }
        return text.split { !$0.isLetter && !$0.isNumber }.map { word in
            var bytes = Array(word.uppercased().utf8)
            guard bytes.count > maximumLength else { return bytes }
            bytes.removeLast(bytes.count - maximumLength)
            // Do not truncate in the middle of a character.
            while let last = bytes.last, last & 0xC0 == 0x80 { bytes.removeLast() }
            if let last = bytes.last, last >= 0xC0 { bytes.removeLast() }
            return bytes
        }
    }

    private static func asciiWords(in text: String) -> [[UInt8]] {
        var words: [[UInt8]] = []
        var word: [UInt8] = []
        for byte in text.utf8 {
            switch byte {
            case 0x30...0x39, 0x41...0x5A: word.append(byte)
            case 0x61...0x7A: word.append(byte - 0x20)
            default:
                if !word.isEmpty { words.append(word) }
                word = []
            }
        }
        if !word.isEmpty { words.append(word) }
        return words.map { Array($0.prefix(maximumLength)) }
    }
}
