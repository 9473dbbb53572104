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
        var words: [[UInt8]] = []
        forEachWord(of: record) { words.append(Array($0)) }
        return words.sorted { $0.lexicographicallyPrecedes($1) }
    }

    /// Calls `body` with each of a record's distinct words, and returns how many there are.
    @discardableResult
    static func forEachWord(of record: NumberListing, _ body: (UnsafeBufferPointer<UInt8>) -> Void) -> Int {
        let (cnam, location, tags) = (record.cnam, record.location?.unlessSealed, record.tags)
        // A word fits into one integer, so that none needs memory of its own.
        return withUnsafeTemporaryAllocation(of: UInt128.self, capacity: maximumCount) { known in
            var count: Int = 0
            func add(_ word: UnsafeBufferPointer<UInt8>) {
                let packed: UInt128 = word.reduce(0) { $0 << 8 | UInt128($1) }
                guard count < maximumCount, !known[..<count].contains(packed) else { return }
                known.initializeElement(at: count, to: packed)
                count += 1
                body(word)
            }
            if let cnam { forEachWord(in: cnam, add) }
            if let location { forEachWord(in: location, add) }
            for tag in tags where !tag.isSealed { forEachWord(in: tag, add) }
            return count
        }
    }

    /// Splits text into uppercased words, keeping their order. A word consists of letters and digits in any script.
    static func words(in text: String) -> [[UInt8]] {
        var words: [[UInt8]] = []
        forEachWord(in: text) { words.append(Array($0)) }
        return words
    }

    private static func forEachWord(in text: String, _ body: (UnsafeBufferPointer<UInt8>) -> Void) {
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
            bytes.withUnsafeBufferPointer(body)
        }
    }

    private static func forEachWord(
        inASCII text: UnsafeBufferPointer<UInt8>,
        _ body: (UnsafeBufferPointer<UInt8>) -> Void
    ) {
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: maximumLength) { word in
            var count: Int = 0
            for place in 0...text.count {
                if place < text.count, case let byte = text[place], isLetterOrDigit(byte) {
                    guard count < maximumLength else { continue }
                    word.initializeElement(at: count, to: byte >= 0x61 ? byte - 0x20 : byte)
                    count += 1
                } else if count > 0 {
                    body(UnsafeBufferPointer(rebasing: word[..<count]))
                    count = 0
                }
            }
        }
    }

    private static func isLetterOrDigit(_ byte: UInt8) -> Bool {
        (0x30...0x39).contains(byte) || (0x41...0x5A).contains(byte) || (0x61...0x7A).contains(byte)
    }
}
