/// Finds available numbers under +1 in ascending order, skipping numbers that cannot match the pattern.
///
/// Earlier releases of the client library exported this type. The registry uses `RangeSearch` directly.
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
    public var position: TelephoneNumber? { search?.position }

    private var search: RangeSearch?
    private var known: (block: BlockPrefix, verdict: Verdict)?
    /// The last result of `firstTaken`, cached until the search moves past that number.
    private var nextTaken: TelephoneNumber??

    /// Searches an area code, 200...999, from an earlier search's `position` or from the beginning.
    public init(areaCode: UInt16, pattern: NumberPattern = .any, from start: TelephoneNumber? = nil) {
        // No central office code starts with 0 or 1 (rule N1).
        guard areaCode >= 200, let first = BlockPrefix("1\(areaCode)200"), let last = BlockPrefix("1\(areaCode)999")
        else { preconditionFailure("an area code starts with 2 to 9") }
        self.init(first.numbers.lowerBound...last.numbers.upperBound, pattern: pattern, from: start)
    }

    /// Searches a CO code or a thousands-block, from an earlier search's `position` or from the beginning.
    public init(block: BlockPrefix, pattern: NumberPattern = .any, from start: TelephoneNumber? = nil) {
        self.init(block.numbers, pattern: pattern, from: start)
    }

    private init(_ range: ClosedRange<TelephoneNumber>, pattern: NumberPattern, from start: TelephoneNumber?) {
        let first = max(start ?? range.lowerBound, range.lowerBound)
        guard first <= range.upperBound else { return }
        search = RangeSearch(first...range.upperBound, pattern: pattern, areaLength: 4)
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
        var (steps, search) = (maximumSteps, search)
        defer { self.search = search }
        return search?.next(limit: limit, steps: &steps) { number in
            guard let block = BlockPrefix.thousandsBlock(of: number) else { return number }
            if known?.block != block { known = (block, verdict(block)) }
            guard case .search(let permitted) = known?.verdict, number <= permitted.upperBound else {
                return (known?.verdict == .skipCode ? block.wholeCode : block).numbers.upperBound
            }
            guard number >= permitted.lowerBound else {
                return min(permitted.lowerBound.advanced(by: -1) ?? number, block.numbers.upperBound)
            }
            if nextTaken.map({ $0 ?? number < number }) ?? true { nextTaken = .some(firstTaken(number)) }
            return nextTaken == number ? number : nil
        } ?? []
    }
}
