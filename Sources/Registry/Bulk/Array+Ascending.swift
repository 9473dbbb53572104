extension Array where Element: Comparable {
    /// Whether each element is greater than the one before, which rules out repetitions without any hashing.
    var isAscending: Bool { zip(self, dropFirst()).allSatisfy { $0 < $1 } }
}
