extension Sequence<TelephoneNumber> {
    /// The runs of consecutive numbers, in ascending order.
    package var runs: [ClosedRange<TelephoneNumber>] {
        sorted().reduce(into: []) { runs, number in
            guard let run = runs.last, run.upperBound.advanced(by: 1) == number else {
                return runs.append(number...number)
            }
            runs[runs.count - 1] = run.lowerBound...number
        }
    }
}

extension ClosedRange<TelephoneNumber> {
    /// The run as lists and searches take it in any country.
    package var typed: String { "\(lowerBound)" + (lowerBound == upperBound ? "" : " to \(upperBound)") }
}
