/// The forms of a country's routing prefixes, which can differ by the kind of number that they route.
struct RoutingForms {
    /// Without a kind, a form applies to all numbers.
    private(set) var entries: [(kind: NumberingPlan.Kind?, form: RoutingPrefixForm)] = []
    /// The forms of earlier versions of the plan. Routes keep them, but no new LRN can have one.
    let former: [RoutingPrefixForm]

    var current: [RoutingPrefixForm] { entries.reduce(into: []) { if !$0.contains($1.form) { $0.append($1.form) } } }

    init(_ plan: PlanReader) throws(PlanError) {
        func forms(_ list: PlanReader?) throws(PlanError) -> [RoutingPrefixForm] {
            try list?.all(RoutingPrefixForm.rule, RoutingPrefixForm.init) ?? []
        }
        former = try forms(plan["formerRouting"])
        entries = try forms(plan["routing"]).map { (nil, $0) }
        for (kind, rules) in try plan.kinds() { entries += try forms(rules["routing"]).map { (kind, $0) } }
    }
}

extension NumberingPlan {
    /// Whether a new LRN is a number of this plan, or has one of its forms.
    package func allows(lrn: TelephoneNumber) -> Bool {
        kind(of: lrn) != nil || RoutingPrefix(lrn, forms: routing.current) != nil
    }

    /// The forms that can route a kind of number, for a message.
    package func formNames(for kind: Kind) -> String {
        routing.entries.filter { $0.kind ?? kind == kind }.map(\.form.description).joined(separator: " or ")
    }

    /// Returns a carrier's default LRN if it can route a number.
    func suited(_ lrn: TelephoneNumber?, to number: TelephoneNumber) -> TelephoneNumber? {
        lrn.flatMap { allows(lrn: $0, for: number) ? $0 : nil }
    }

    /// Whether an LRN can route a number, which it can't if it is a prefix only for other kinds of number.
    package func allows(lrn: TelephoneNumber, for number: TelephoneNumber) -> Bool {
        guard hasRulesByKind, let kind = kind(of: number) else { return true }
        let digits = digits(of: lrn)
        return routing.entries.contains { $0.kind ?? kind == kind && $0.form.matches(digits) }
            || !routing.entries.contains { $0.form.matches(digits) }
    }
}
