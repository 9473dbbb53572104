/// Finds available numbers under +1 in ascending order, skipping numbers that cannot match the pattern.
///
/// The search stores no registry data. For each block, the calling code reports which numbers can be allocated (based
/// on the policy and the block's holder) and which numbers are taken. Each step has the same cost no matter how sparse
/// the pattern is. A search is a value type, and its `position` is a cursor from which any node can resume.
public struct NumberSearch: Sendable {
    /// The calling code's decision about which numbers of a block to search.
    public enum Verdict: Hashable, Sendable {
        /// The given numbers in the block can be allocated.
        case search(ClosedRange<TelephoneNumber>)
        /// Skip the thousands-block.
        case skipBlock
        /// Skip the entire CO code that contains the block.
        case skipCode
    }

    /// The first number that has not been examined, or `nil` if the search is finished.
    public private(set) var position: TelephoneNumber?

    /// One template for each position at which the pattern's `contains` can match.
    private let templates: [DigitTemplate]
    /// The block that the `permitted` range applies to.
    private var block: BlockPrefix?
    private var permitted: ClosedRange<TelephoneNumber>?
    /// The last result of `firstTaken`, cached until the search moves past that number.
    private var nextTaken: TelephoneNumber?
    private var isTakenKnown = false

    /// Searches an area code, 200...999, from an earlier search's `position` or from the beginning.
    public init(areaCode: UInt16, pattern: NumberPattern = .any, from start: TelephoneNumber? = nil) {
        precondition((200...999).contains(areaCode), "an area code starts with 2 to 9")
        // No central office code starts with 0 or 1 (rule N1).
        guard let first = TelephoneNumber(value: 10_002_000_000 + UInt64(areaCode) * 10_000_000) else {
            preconditionFailure("eleven digits make a number")
        }
        let prefix = [areaCode / 100, areaCode / 10 % 10, areaCode % 10].map { UInt8($0) }
        self.init(prefix: prefix, pattern: pattern, from: max(start ?? first, first))
    }

    /// Searches a CO code or a thousands-block, from an earlier search's `position` or from the beginning.
    public init(block: BlockPrefix, pattern: NumberPattern = .any, from start: TelephoneNumber? = nil) {
        var digits = [UInt8](String(block.code).utf8.dropFirst()).map { $0 - 0x30 }
        if let thousandsDigit = block.thousandsDigit {
            digits.append(thousandsDigit)
        }
        self.init(prefix: digits, pattern: pattern, from: start ?? block.numbers.lowerBound)
    }

    /// Searches the numbers that begin with +1 and `prefix`, which must have at least three digits.
    private init(prefix: [UInt8], pattern: NumberPattern, from start: TelephoneNumber) {
        templates = pattern.templates(length: 11, prefix: [1] + prefix, from: 4)
        position = start
    }

    /// Returns the next available numbers.
    ///
    /// - Parameters:
    ///   - limit: The maximum count of numbers to return.
    ///   - maximumSteps: How many candidates and blocks to examine before pausing. A paused search resumes at
    ///     `position`.
    ///   - verdict: A function that returns which numbers of a block to search. The function is called once for each
    ///     thousands-block, in ascending order.
    ///   - firstTaken: Returns the first unavailable number at or above the given number. The function is called with
    ///     numbers in ascending order.
    /// - Returns: At most `limit` numbers. If the result has fewer than `limit` numbers and `position` is not `nil`,
    ///   the search reached `maximumSteps`.
    public mutating func next(
        limit: Int,
        maximumSteps: Int,
        verdict: (BlockPrefix) -> Verdict,
        firstTaken: (TelephoneNumber) -> TelephoneNumber?
    ) -> [TelephoneNumber] {
        precondition(limit > 0 && maximumSteps > 0, "limit and maximumSteps must be positive")
        var found: [TelephoneNumber] = []
        for _ in 0..<maximumSteps {
            guard found.count < limit, let candidate = candidate() else {
                break
            }
            if let number = examine(candidate, verdict: verdict, firstTaken: firstTaken) {
                found.append(number)
            }
        }
        return found
    }

    // MARK: - Steps

    /// Returns the first number at or after `position` that matches the pattern. If no number matches, the search ends.
    private mutating func candidate() -> TelephoneNumber? {
        guard let bound = position?.value,
            let value = templates.lazy.compactMap({ $0.first(atOrAbove: bound) }).min()
        else {
            position = nil
            return nil
        }
        return TelephoneNumber(value: value)
    }

    /// Advances past one candidate, and returns it if it is available.
    private mutating func examine(
        _ candidate: TelephoneNumber,
        verdict: (BlockPrefix) -> Verdict,
        firstTaken: (TelephoneNumber) -> TelephoneNumber?
    ) -> TelephoneNumber? {
        guard let here = BlockPrefix.thousandsBlock(of: candidate) else {
            preconditionFailure("a template has eleven digits and starts with 1")
        }
        if block != here {
            block = here
            switch verdict(here) {
            case .search(let range):
                permitted = range
            case .skipBlock:
                permitted = nil
            case .skipCode:
                block = nil
                move(past: here.wholeCode.numbers.upperBound)
                return nil
            }
        }
        guard let permitted, candidate <= permitted.upperBound else {
            move(past: here.numbers.upperBound)
            return nil
        }
        guard candidate >= permitted.lowerBound else {
            // If the permitted range starts after this block, stop at the next block, which needs its own check.
            position = min(permitted.lowerBound, here.numbers.upperBound.advanced(by: 1) ?? permitted.lowerBound)
            return nil
        }
        move(past: candidate)
        return isTaken(candidate, firstTaken: firstTaken) ? nil : candidate
    }

    private mutating func move(past number: TelephoneNumber) {
        position = number.advanced(by: 1)
    }

    private mutating func isTaken(
        _ number: TelephoneNumber,
        firstTaken: (TelephoneNumber) -> TelephoneNumber?
    ) -> Bool {
        let isStale = nextTaken.map { $0 < number } ?? false
        if !isTakenKnown || isStale {
            nextTaken = firstTaken(number)
            isTakenKnown = true
        }
        return nextTaken == number
    }
}
