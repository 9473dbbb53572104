/// A numbering plan's reason not to allocate the numbers with some prefix.
struct Withholding {
    /// What makes the numbers assignable after all.
    enum Exception: String, CaseIterable {
        case areaListed, areaOpen, nongeographic, held, fictional
    }

    let rule: NumberingPlanRule
    let exception: Exception?
    /// The message, in which `{1-3}` stands for those digits after the country code.
    private let reason: String

    /// Reads a plan's `withheld` and `fictional` keys.
    static func table(of plan: PlanReader) throws(PlanError) -> PrefixTable<Withholding> {
        var entries: [(prefix: [DigitPlace], value: Withholding)] = []
        for item in plan["withheld"]?.items ?? [] {
            try item.limited(to: ["prefix", "reason", "unless", "rule"])
            let exception = try item["unless"]?.choice(Exception.self)
            let withholding = Withholding(
                rule: try item["rule"]?.choice(NumberingPlanRule.self) ?? rule(for: exception),
                exception: exception,
                reason: try item["reason"]?.text() ?? "the numbering plan withholds this range"
            )
            entries += try item.required("prefix").prefixes(for: withholding)
        }
        let fiction = Withholding(
            rule: .fictionalExchange,
            exception: .fictional,
            reason: "this range is reserved for fictional use"
        )
        return PrefixTable(entries + (try plan["fictional"]?.prefixes(for: fiction) ?? []))
    }

    private static func rule(for exception: Exception?) -> NumberingPlanRule {
        switch exception {
        case .areaListed, .areaOpen: .areaCodeInService
        case .nongeographic: .serviceAreaCode
        case .held: .serviceExchange
        case .fictional: .fictionalExchange
        case nil: .reservedExchange
        }
    }

    func applies(given facts: CodeFacts, allowsFiction: Bool) -> Bool {
        switch exception {
        case .areaListed: facts.areaCode == nil
        case .areaOpen: facts.areaCode?.status != .open
        case .nongeographic: facts.areaCode?.kind != .nongeographic
        case .held: facts.blockHolder?.isAllocatable != true
        case .fictional: !allowsFiction
        case nil: true
        }
    }

    func violation(by digits: NationalDigits) -> RuleViolation {
        var (text, rest) = ([UInt8](), Array(reason.utf8)[...])
        while let start = rest.firstIndex(of: UInt8(ascii: "{")),
            let end = rest[start...].firstIndex(of: UInt8(ascii: "}"))
        {
            let bounds = rest[start + 1..<end].split(separator: UInt8(ascii: "-")).compactMap {
                Int(String(decoding: $0, as: UTF8.self))
            }
            if let first = bounds.first, let last = bounds.last, 1 <= first, first <= last, last <= digits.count {
                text += rest[..<start] + (first...last).map { 0x30 + digits[$0 - 1] }
            } else {
                text += rest[...end]
            }
            rest = rest[(end + 1)...]
        }
        return RuleViolation(rule, String(decoding: text + rest, as: UTF8.self))
    }
}
