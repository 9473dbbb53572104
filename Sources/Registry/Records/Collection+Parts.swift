extension RandomAccessCollection {
    /// Splits the collection into consecutive parts of at most `size` elements.
    func parts(of size: Int) -> [SubSequence] {
        stride(from: 0, to: count, by: size).map { dropFirst($0).prefix(size) }
    }
}
