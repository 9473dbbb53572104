/// Finds the numbers of a range that match a pattern, in ascending order. Each step has the same cost, however sparse
/// the pattern is.
package struct RangeSearch: Sendable {
    /// The first number that has not been examined, or `nil` if the search is finished.
    package private(set) var position: TelephoneNumber?
    private let last: TelephoneNumber
    private let templates: [DigitTemplate]

    /// The pattern applies after the first `areaLength` digits, which include the country code.
    package init(_ range: ClosedRange<TelephoneNumber>, pattern: NumberPattern, areaLength: Int) {
        (position, last) = (range.lowerBound, range.upperBound)
        templates = pattern.templates(length: last.digitCount, from: areaLength)
    }

    /// Returns up to `limit` numbers, and deducts a step for each number that it examines.
    ///
    /// `barredThrough` returns `nil` if a number can be allocated, and otherwise the number up to which none can.
    package mutating func next(limit: Int, steps: inout Int, barredThrough: (TelephoneNumber) -> TelephoneNumber?)
        -> [TelephoneNumber]
    {
        var found: [TelephoneNumber] = []
        while found.count < limit, steps > 0, let bound = position?.value {
            steps -= 1
            let value = templates.lazy.compactMap { $0.first(atOrAbove: bound) }.min()
            guard let candidate = value.flatMap(TelephoneNumber.init(value:)), candidate <= last else {
                position = nil
                break
            }
            let barred = barredThrough(candidate)
            if barred == nil { found.append(candidate) }
            position = (barred ?? candidate).advanced(by: 1).flatMap { $0 <= last ? $0 : nil }
        }
        return found
    }
}
