/// A carrier's numbers in service that its file lacks. An import only lists them.
package struct AbsentNumbers: Sendable {
    package private(set) var numbers: [TelephoneNumber] = []

    package init() {}

    /// A file that lacks this many is no whole inventory, and the search can stop.
    package var isFull: Bool { numbers.count >= 10_000 }

    package mutating func add(_ number: TelephoneNumber) {
        if !isFull { numbers.append(number) }
    }

    /// What to tell the user, or `nil` if the file lacks nothing.
    package func sentence(writing write: (TelephoneNumber) -> String = { "\($0)" }) -> String? {
        guard case let count = numbers.count, count > 0 else { return nil }
        let list = numbers.prefix(5).map(write).joined(separator: ", ") + (count > 5 ? " and more" : "")
        return
            "The file lacks or skips \(isFull ? "at least 10,000" : "\(count)") of your numbers in service: \(list). "
            + (count == 1 ? "It stays" : "They stay") + " in service."
    }
}
