/// Some of the registers of a range.
public struct RangeMap: Hashable, Sendable {
    private static let places = 0..<RegisterRange.wholeCodes.upperBound
    /// As many as the registers of the largest range need.
    public static let wordLimit = (places.count + 63) / 64

    /// One bit for each register, the lowest first; words of zeros at the end are left out.
    public private(set) var words: [UInt64] = []

    public init() {}

    /// - Parameter words: At most `wordLimit`.
    public init(words: [UInt64]) {
        precondition(words.count <= RangeMap.wordLimit, "a range has no such registers")
        self.words = words
    }

    /// The registers at these places.
    public init(places: [Int]) {
        for place in places { insert(place) }
    }

    /// Those of `keys` that lie in a range.
    public init(of keys: some Sequence<RegisterKey>, in range: RegisterRange) {
        for key in keys {
            if let place = key.place, place.range == range { insert(place.index) }
        }
    }

    public func contains(_ index: Int) -> Bool {
        let word = index / 64
        return word < words.count && words[word] & (1 << UInt64(index % 64)) != 0
    }

    /// - Returns: Whether it was not there yet.
    @discardableResult
    public mutating func insert(_ index: Int) -> Bool {
        precondition(Self.places.contains(index), "a range has no such register")
        let (word, bit) = (index / 64, UInt64(1) << UInt64(index % 64))
        if word >= words.count { words.append(contentsOf: repeatElement(0, count: word + 1 - words.count)) }
        guard words[word] & bit == 0 else { return false }
        words[word] |= bit
        return true
    }

    public mutating func formUnion(_ other: RangeMap) {
        if other.words.count > words.count {
            words.append(contentsOf: repeatElement(0, count: other.words.count - words.count))
        }
        for (index, word) in other.words.enumerated() { words[index] |= word }
    }
}
