/// Decides whether a number can be allocated at all, regardless of the caller.
///
/// The number's plan decides. A country without a plan has no rules here.
package struct NumberingPolicy: Hashable, Sendable {
    /// Whether fictional numbers, such as 555-0100 to 555-0199, may be allocated, for use in demos.
    package var allowsFictionalNumbers: Bool
    /// Central office codes with a special use, each 200...999, in ascending order (rule N8).
    ///
    /// The industry also avoids CO codes that have the same digits as their own or an adjacent area code. The registry
    /// does not enforce that convention, because some of those CO codes are in use, but an operator can add them to
    /// this list.
    package var reservedExchanges: [UInt16] {
        didSet { plans[0] = .northAmerica(reserving: reservedExchanges) }
    }
    /// The numbering plans in order of their country codes, starting with that of +1.
    package private(set) var plans: [NumberingPlan]

    /// How many numbers a carrier can allocate from the open pool per month, or `nil` for no limit. See rule B2 of
    /// `docs/concepts/RULES.md`.
    package var monthlyFromPool: Int?

    /// Whether calls to a number that is not recorded as in use go to the holder of its block. A registry that has a
    /// record of every number in service can turn off routing by block.
    package var routesByBlock = true

    /// The country in which numbers without a country code are read. `US` stands for all of +1.
    package var homeCountry = "US"
    /// The aging periods of an area code that is added without its own.
    package var aging = AgingPolicy.standard

    /// The reserved CO codes: 950 (carrier access), 958 and 959 (plant test), and 976 (information services).
    package static let standardReservedExchanges: [UInt16] = [950, 958, 959, 976]

    package init(allowsFictionalNumbers: Bool = false, reservedExchanges: [UInt16] = standardReservedExchanges) {
        self.allowsFictionalNumbers = allowsFictionalNumbers
        self.reservedExchanges = reservedExchanges.sorted()
        plans = [
            self.reservedExchanges == Self.standardReservedExchanges
                ? .northAmerica : .northAmerica(reserving: self.reservedExchanges)
        ]
    }

    // MARK: - Plans

    /// Adds a country's plan, or replaces it.
    package mutating func adopt(_ plan: NumberingPlan) {
        plans = (plans.filter { $0.code != plan.code } + [plan]).sorted { $0.code < $1.code }
    }

    package func plan(code: UInt16) -> NumberingPlan? { plans.first { $0.code == code } }

    package func plan(of number: TelephoneNumber) -> NumberingPlan? { plan(code: number.callingCode) }

    /// The plan of the home country, or `nil` if it has not reached this node yet.
    package var homePlan: NumberingPlan? { plans.first { $0.country == homeCountry } ?? plans.named(homeCountry) }

    /// Returns the plan whose calendar and words apply to a country code. Earlier releases allocated numbers in countries
    /// without a plan, and gave them those of +1.
    package func customs(of code: UInt16?) -> NumberingPlan { code.flatMap(plan(code:)) ?? .northAmerica }

    // MARK: - Rules

    /// Checks one number.
    ///
    /// - Throws: The first rule that the number breaks.
    package func check(_ number: TelephoneNumber, facts: CodeFacts) throws(RuleViolation) {
        if let violation = verdict(on: number, facts: facts).violation { throw violation }
    }

    /// Returns the first rule that a number breaks, and a number up to which the same facts give the same verdict.
    package func verdict(on number: TelephoneNumber, facts: CodeFacts) -> (
        violation: RuleViolation?, last: TelephoneNumber
    ) {
        guard let plan = plan(of: number) else { return (nil, number) }
        let digits = plan.digits(of: number)
        let (form, formDepth) = plan.forms.first(for: digits)
        guard let form, form.lengths.contains(digits.count) else {
            let lengths = form?.lengths.map { "\($0)" }.joined(separator: " or ")
            let problem =
                lengths.map { "has \(digits.count) digits after +\(plan.code) instead of \($0)" }
                ?? "is in no range of the numbering plan of +\(plan.code)"
            return (
                RuleViolation(.form, "\(number) \(problem)"), number.range(varying: digits.count - formDepth).upperBound
            )
        }
        let (withholding, depth) = plan.withheld.first(for: digits) {
            $0.applies(given: facts, allowsFiction: allowsFictionalNumbers)
        }
        return (
            withholding?.violation(by: digits), number.range(varying: digits.count - max(formDepth, depth)).upperBound
        )
    }

    /// Checks all numbers in a block at once.
    ///
    /// - Returns: The first run of numbers that can be allocated, which is usually the entire block.
    /// - Throws: The rule that the block's first number breaks, if no number can be allocated.
    @discardableResult
    package func checkBlock(_ block: BlockPrefix, facts: CodeFacts) throws(RuleViolation) -> ClosedRange<
        TelephoneNumber
    > {
        let numbers = block.numbers
        guard plan(of: numbers.lowerBound) != nil else { throw .noPlan(numbers.lowerBound.callingCode) }
        var run: ClosedRange<TelephoneNumber>?
        var firstViolation: RuleViolation?
        var next = Optional(numbers.lowerBound)
        while let number = next, number <= numbers.upperBound {
            let (violation, last) = verdict(on: number, facts: facts)
            if violation == nil {
                run = (run?.lowerBound ?? number)...min(last, numbers.upperBound)
            } else if run != nil {
                break
            }
            firstViolation = firstViolation ?? violation
            next = last.advanced(by: 1)
        }
        if run == nil, let firstViolation { throw firstViolation }
        return run ?? numbers
    }

    /// Checks whether an area code could ever be in service.
    ///
    /// - Throws: A violation of rule N1, N2 or N3.
    package func checkAreaCode(_ areaCode: AreaCode) throws(RuleViolation) {
        guard areaCode.isWellFormed else {
            throw RuleViolation(.form, "area code \(areaCode.digits) does not have 3 digits")
        }
        guard let plan = plan(code: areaCode.countryCode), let start = TelephoneNumber(digits: areaCode.prefix) else {
            return
        }
        let digits = plan.digits(of: start)
        let found = plan.withheld.first(for: digits) {
            [.form, .expansionCode, .unassignableAreaCode].contains($0.rule)
        }
        if let withholding = found.value { throw withholding.violation(by: digits) }
    }
}
