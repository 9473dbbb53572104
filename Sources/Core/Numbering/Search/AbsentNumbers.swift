/// A carrier's numbers in service that its file lacks. An import only counts them.
package struct AbsentNumbers: Sendable {
    package private(set) var count = 0
    package private(set) var first: [TelephoneNumber] = []

    package init() {}

    /// A file that lacks this many is no whole inventory, and the search can stop.
    package var isFull: Bool { count >= 10_000 }

    package mutating func add(_ number: TelephoneNumber) {
        guard !isFull else { return }
        count += 1
        if first.count < 5 { first.append(number) }
    }

    /// What to tell the user, or `nil` if the file lacks nothing.
    package func sentence(writing write: (TelephoneNumber) -> String = { "\($0)" }) -> String? {
        guard count > 0 else { return nil }
        let list = first.map(write).joined(separator: ", ") + (count > first.count ? " and more" : "")
        return
            "The file lacks or skips \(isFull ? "at least 10,000" : "\(count)") of your numbers in service: \(list). "
            + (count == 1 ? "It stays" : "They stay") + " in service."
    }
}
