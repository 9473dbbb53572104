import Numbering

/// Reads a number as it is written in any country, whether or not the registry has a plan for it.
struct NationalNotation: Hashable, Sendable {
    let home: NumberingPlan
    private let plans: [NumberingPlan]

    /// A plan for each calling code that has only its lengths and dialing rules.
    private static let basicPlans: [NumberingPlan] = (1...999).compactMap(CallingCode.of).compactMap { known in
        let lengths: [PlanValue] = known.lengths.filter { $0 >= 4 && $0 + "\(known.code)".count <= 15 }.map { "\($0)" }
        let numbers: PlanValue = ["prefix": known.trunkPrefix == "0" ? "[1-9]" : "X", "digits": .list(lengths)]
        let plan: PlanValue = ["country": "ZZ", "code": "\(known.code)", "timeZone": "UTC", "numbers": numbers]
        return try? NumberingPlan(known.trunkPrefix.map { plan.setting("trunkPrefix", .text($0)) } ?? plan)
    }

    init(_ mapping: ColumnMapping) { (home, plans) = (mapping.plan, [mapping.plan] + mapping.otherPlans) }

    /// Reads a text as it is dialed in a country. Returns `nil` also if it could be two numbers, or a local one.
    func dialed(_ text: String, in code: UInt16) -> TelephoneNumber? {
        try? NumberReader(plans: plans, home: plan(code)).number(text)
    }

    /// Like `dialed`, but the text can also be what follows the country code.
    func number(_ text: String, in code: UInt16) -> TelephoneNumber? {
        dialed(text, in: code) ?? dialed("+\(code) \(text)", in: code)
    }

    /// Whether a text is like the numbers that are known to be in use in a country.
    func isUsual(_ text: String, in code: UInt16) -> Bool { isUsual(number(text, in: code)) }

    func isUsual(_ number: TelephoneNumber?) -> Bool { number.flatMap { plan($0.callingCode)?.isUsual($0) } ?? false }

    private func plan(_ code: UInt16) -> NumberingPlan? {
        plans.first { $0.code == code } ?? Self.basicPlans.first { $0.code == code }
    }
}

extension NumberingPlan {
    /// Whether the plan has a number, and others like it are known to be in use.
    func isUsual(_ number: TelephoneNumber) -> Bool {
        usualLengths(startingWith: number.nationalDigits).contains(number.nationalDigits.utf8.count)
    }
}
