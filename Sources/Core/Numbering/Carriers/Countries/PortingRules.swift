/// How a country ports its numbers, or one kind of them. What is `nil` is left to `PortingPolicy`.
package struct PortingRules: Sendable {
    /// These three are business days.
    let responseDays: Int?
    let simpleDays: Int?
    let otherDays: Int?
    /// A request received at or after this hour counts as received on the next business day.
    let cutoffHour: Int
    let silence: PortSilence?
    let pinDays: Int?
    package let pinWord: String
    /// For how many days after its release a number can still be ported.
    package let afterReleaseDays: Int
    /// Whether a block's holder gets the requests for numbers that it has not registered.
    let portsUnregistered: Bool

    /// Each rule comes from the first of `sections` that has it.
    init(_ sections: [PlanReader]) throws(PlanError) {
        try sections[0]["porting"]?.limited(to: [
            "responseDays", "simpleDays", "otherDays", "cutoffHour", "silence", "pinDays", "afterReleaseDays",
            "unregistered",
        ])
        func rule(_ key: String, under group: String = "porting") -> PlanReader? {
            sections.compactMap { $0[group]?[key] }.first
        }
        responseDays = try rule("responseDays")?.integer(in: 1...20)
        simpleDays = try rule("simpleDays")?.integer(in: 1...20)
        otherDays = try rule("otherDays")?.integer(in: 1...20)
        // The default is that of 47 CFR 52.35.
        cutoffHour = try rule("cutoffHour")?.integer(in: 0...24) ?? 13
        silence = try rule("silence")?.choice(PortSilence.self)
        pinDays = try rule("pinDays")?.integer(in: 1...90)
        pinWord = try rule("pin", under: "words")?.word() ?? "PIN"
        afterReleaseDays = try rule("afterReleaseDays")?.integer(in: 0...1_095) ?? 0
        portsUnregistered = try rule("unregistered")?.flag() ?? true
        guard let days = rule("afterReleaseDays"), afterReleaseDays > 0 else { return }
        guard let aging = try sections.last?["aging"].map(AgingPolicy.init),
            min(aging.residentialDays, aging.businessDays) >= afterReleaseDays
        else { throw days.error("needs aging periods in the plan that are at least as long") }
    }
}

extension PortingPolicy {
    /// Returns this policy with the rules of the calendar's country and kind of number.
    package func following(_ calendar: BusinessCalendar) -> PortingPolicy { following(calendar.rules) }

    package func following(_ plan: NumberingPlan?, for number: TelephoneNumber?) -> PortingPolicy {
        plan.map { following($0.porting(of: number.flatMap($0.kind))) } ?? self
    }

    private func following(_ rules: PortingRules) -> PortingPolicy {
        var policy = self
        policy.responseDays = rules.responseDays ?? responseDays
        policy.simpleDays = rules.simpleDays ?? simpleDays
        policy.otherDays = rules.otherDays ?? max(otherDays, rules.simpleDays ?? 0)
        policy.silence = rules.silence ?? silence
        policy.pinDays = rules.pinDays ?? pinDays
        return policy
    }
}
