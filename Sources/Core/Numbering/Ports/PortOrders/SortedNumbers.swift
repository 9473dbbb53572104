import Algorithms

/// Set operations on sorted arrays of numbers without duplicates, which is the form in which a port order stores its
/// numbers.
extension [TelephoneNumber] {
    /// Sorts the numbers and removes duplicates.
    package static func sortedOnce(_ numbers: some Sequence<TelephoneNumber>) -> [TelephoneNumber] {
        var result: [TelephoneNumber] = []
        for number in numbers.sorted(by: { $0.value < $1.value }) where result.last != number {
            result.append(number)
        }
        return result
    }

    package func isSortedAndContains(_ number: TelephoneNumber) -> Bool {
        let count = sortedCount(through: number)
        return count > 0 && self[count - 1] == number
    }

    /// Returns how many of the numbers are not greater than `number`.
    func sortedCount(through number: TelephoneNumber) -> Int {
        partitioningIndex { $0.value > number.value }
    }

    func merged(with others: [TelephoneNumber]) -> [TelephoneNumber] {
        guard !others.isEmpty else {
            return self
        }
        return isEmpty ? others : .sortedOnce(self + others)
    }

    func subtracting(_ others: [TelephoneNumber]) -> [TelephoneNumber] {
        others.isEmpty ? self : filter { !others.isSortedAndContains($0) }
    }

    func intersection(_ others: [TelephoneNumber]) -> [TelephoneNumber] {
        filter { others.isSortedAndContains($0) }
    }
}
