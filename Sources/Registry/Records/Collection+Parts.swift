extension RandomAccessCollection {
    /// Splits the collection into consecutive parts of at most `size` elements.
    func parts(of size: Int) -> [SubSequence] {
        stride(from: 0, to: count, by: size).map { dropFirst($0).prefix(size) }
    }

    /// Returns the index of the first element that `isReached`, or the end. All later elements must be reached too.
    func place(where isReached: (Element) -> Bool) -> Index {
        var (low, high) = (startIndex, endIndex)
        while low < high {
            let middle = index(low, offsetBy: distance(from: low, to: high) / 2)
            if isReached(self[middle]) { high = middle } else { low = index(after: middle) }
        }
        return low
    }
}

extension Array where Element: Comparable {
    /// Whether each element is greater than the one before, which rules out repetitions without any hashing.
    var isAscending: Bool { zip(self, dropFirst()).allSatisfy { $0 < $1 } }
}

extension Sequence where Element: Hashable {
    /// The elements without repetitions. Unlike a set's, their order is the same in every run.
    var withoutRepeats: [Element] {
        var seen = Set<Element>(minimumCapacity: underestimatedCount)
        return filter { seen.insert($0).inserted }
    }
}
