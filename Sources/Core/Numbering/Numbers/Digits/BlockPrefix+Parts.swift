extension BlockPrefix {
    /// The longest numbers that start with one of the block's. Two blocks' spans overlap if they share a number, or if a
    /// number of one begins a number of the other.
    package var span: ClosedRange<UInt64> {
        let scale = Self.scale(from: numbers.lowerBound.digitCount)
        return numbers.lowerBound.value * scale...(numbers.upperBound.value + 1) * scale - 1
    }

    /// For each other length, the numbers that begin one of the block's, or begin with one.
    package var numbersOfOtherLengths: [ClosedRange<TelephoneNumber>] {
        let (span, own) = (span, numbers.lowerBound.digitCount)
        return (5...TelephoneNumber.maximumDigitCount).filter { $0 != own }.map(Self.scale).compactMap { scale in
            guard let first = TelephoneNumber(value: span.lowerBound / scale),
                let last = TelephoneNumber(value: span.upperBound / scale)
            else { return nil }
            return first...last
        }
    }

    private static func scale(from length: Int) -> UInt64 {
        (length..<TelephoneNumber.maximumDigitCount).reduce(1) { scale, _ in scale * 10 }
    }

    package func encloses(_ other: BlockPrefix) -> Bool { other.numbers.clamped(to: numbers) == other.numbers }

    /// Returns the part of a range that lies within `bounds`, if any does.
    package func clamped(to bounds: ClosedRange<TelephoneNumber>) -> BlockPrefix? {
        BlockPrefix(
            from: max(numbers.lowerBound, bounds.lowerBound),
            through: min(numbers.upperBound, bounds.upperBound)
        )
    }

    /// Returns the parts of a range that none of the others has, in ascending order.
    package func subtracting(_ others: [BlockPrefix]) -> [BlockPrefix] {
        var parts: [BlockPrefix?] = []
        var next = Optional(numbers.lowerBound)
        for other in others.sorted().map(\.numbers) where other.overlaps(numbers) {
            guard let first = next else { break }
            parts.append(other.lowerBound.advanced(by: -1).flatMap { BlockPrefix(from: first, through: $0) })
            next = other.upperBound.advanced(by: 1).map { max($0, first) }
        }
        return (parts + [next.flatMap { BlockPrefix(from: $0, through: numbers.upperBound) }]).compactMap(\.self)
    }
}
