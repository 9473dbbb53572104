extension RandomAccessCollection {
    /// Splits the collection into consecutive parts of at most `size` elements.
    func parts(of size: Int) -> [SubSequence] {
        stride(from: 0, to: count, by: size).map { dropFirst($0).prefix(size) }
    }
}

extension Sequence where Element: Hashable {
    /// The elements without repetitions. Unlike a set's, their order is the same in every run.
    var withoutRepeats: [Element] {
        var seen: Set<Element> = []
        return filter { seen.insert($0).inserted }
    }
}
