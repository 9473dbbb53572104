/// A fixed-length number pattern in which each position allows a set of digits.
struct DigitTemplate: Hashable, Sendable {
    /// The positions from left to right, at most 15.
    private(set) var places: [DigitPlace]

    init(places: [DigitPlace]) {
        precondition(places.count <= TelephoneNumber.maximumDigitCount, "a template has at most 15 digits")
        self.places = places
    }

    /// Returns the template with the positions from `index` on restricted to `part`, or `nil` if the two conflict.
    func setting(_ part: [DigitPlace], at index: Int) -> DigitTemplate? {
        var result = self
        for (offset, place) in part.enumerated() {
            guard let both = result.places[index + offset].intersection(place) else {
                return nil
            }
            result.places[index + offset] = both
        }
        return result
    }

    /// Returns the smallest matching value at or above `bound`, or `nil` if there is none.
    ///
    /// The result shares a prefix with `bound`, is greater in the next digit, and has the smallest allowed digits after
    /// that. A longer shared prefix gives a smaller result, so positions are tried from the right.
    func first(atOrAbove bound: UInt64) -> UInt64? {
        var limit: [UInt8] = Array(repeating: 0, count: places.count)
        var rest = bound
        for index in places.indices.reversed() {
            limit[index] = UInt8(rest % 10)
            rest /= 10
        }
        guard rest == 0 else {
            return nil
        }
        let agreement = zip(places, limit).prefix { $0.admits($1) }.count
        if agreement == places.count {
            return bound
        }
        for index in (0...agreement).reversed() {
            if let digit = places[index].first(above: limit[index]) {
                return value(agreeingWith: limit, upTo: index, then: digit)
            }
        }
        return nil
    }

    private func value(agreeingWith limit: [UInt8], upTo index: Int, then digit: UInt8) -> UInt64 {
        var value: UInt64 = 0
        for place in places.indices {
            let next = place < index ? limit[place] : place == index ? digit : places[place].first
            value = value * 10 + UInt64(next)
        }
        return value
    }
}
