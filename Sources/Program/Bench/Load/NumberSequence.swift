import Numbering

/// The numbers of some area codes in a scattered order. Each number appears once before the sequence repeats.
///
/// Going through a block in order would be easier on the store than real traffic is.
struct NumberSequence: Sendable {
    private let areaCodes: [UInt64]
    private let start: UInt64
    /// The total count of numbers.
    let count: UInt64

    /// A prime that does not divide `count`, which has only small prime factors.
    private static let stride: UInt64 = 15_485_863

    /// The CO codes that the numbering plan makes available to carriers.
    private static let exchanges: [UInt64] = (200...999).filter { code in
        code % 100 != 11 && ![555, 950, 958, 959, 976].contains(code)
    }

    /// Creates a sequence that begins at position `start`. Runs with different starts rarely overlap.
    init(areaCodes: [UInt16], start: UInt64) {
        precondition(!areaCodes.isEmpty, "a sequence needs an area code")
        self.areaCodes = areaCodes.map { UInt64($0) }
        count = UInt64(areaCodes.count) * UInt64(NumberSequence.exchanges.count) * 10_000
        precondition(!count.isMultiple(of: NumberSequence.stride), "the stride must meet every number")
        self.start = start % count
    }

    /// Returns the number at an index as 11 digits, including the country code.
    func value(at index: UInt64) -> UInt64 {
        let place = (start + index % count * (NumberSequence.stride % count)) % count
        let line = place % 10_000
        let rest = place / 10_000
        let exchange = NumberSequence.exchanges[Int(rest % UInt64(NumberSequence.exchanges.count))]
        let areaCode = areaCodes[Int(rest / UInt64(NumberSequence.exchanges.count))]
        return 10_000_000_000 + areaCode * 10_000_000 + exchange * 10_000 + line
    }
}
