import Foundation

/// How far the randomized tests and exhaustive checks search: briefly by default, and at length in the deep tier.
package enum Budget {
    private static let environment: [String: String] = ProcessInfo.processInfo.environment

    /// Whether `E164_TEST_EFFORT` is set, as `scripts/test --deep` does.
    package static let isDeep: Bool = environment["E164_TEST_EFFORT"] != nil

    /// The factor for the deep tier's seeds and model sizes.
    package static let effort: UInt64 = max(1, environment["E164_TEST_EFFORT"].flatMap { UInt64($0) } ?? 1)

    /// The seeds in `E164_TEST_SEED`, such as `42` or `40-79`.
    package static let chosenSeeds: Range<UInt64>? = environment["E164_TEST_SEED"].map { text in
        guard let match = text.wholeMatch(of: /(\d{1,18})(?:-(\d{1,18}))?/), let first = UInt64(match.1),
            let last = UInt64(match.2 ?? match.1), first <= last
        else { preconditionFailure("E164_TEST_SEED is \(text), but must be a seed or a range such as 40-79") }
        return first..<last + 1
    }

    /// Where the searches start. `scripts/test --release` draws a new `E164_TEST_FIRST_SEED` for each run.
    package static let firstSeed: UInt64 = environment["E164_TEST_FIRST_SEED"].flatMap { UInt64($0) } ?? 0

    /// The chosen seeds, or else as many as this tier tries.
    package static func seeds(brief: UInt64, deep: UInt64) -> Range<UInt64> {
        chosenSeeds ?? firstSeed..<firstSeed + (isDeep ? deep * effort : brief)
    }
}
