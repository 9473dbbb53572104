/// A country's porting intervals, in business days. One that is `nil` is left to `PortingPolicy`.
struct PortingDeadlines {
    let responseDays: Int?
    let simpleDays: Int?
    let otherDays: Int?
    /// A request received at or after this hour counts as received on the next business day.
    let cutoffHour: Int

    init(_ porting: PlanReader?) throws(PlanError) {
        try porting?.limited(to: ["responseDays", "simpleDays", "otherDays", "cutoffHour"])
        responseDays = try porting?["responseDays"]?.integer(in: 1...20)
        simpleDays = try porting?["simpleDays"]?.integer(in: 1...20)
        otherDays = try porting?["otherDays"]?.integer(in: 1...20)
        // The default is that of 47 CFR 52.35.
        cutoffHour = try porting?["cutoffHour"]?.integer(in: 0...24) ?? 13
    }
}

extension PortingPolicy {
    /// Returns this policy with the porting intervals of the calendar's country.
    public func following(_ calendar: BusinessCalendar) -> PortingPolicy {
        let deadlines = calendar.plan.deadlines
        var policy = self
        policy.responseDays = deadlines.responseDays ?? responseDays
        policy.simpleDays = deadlines.simpleDays ?? simpleDays
        policy.otherDays = deadlines.otherDays ?? max(otherDays, deadlines.simpleDays ?? 0)
        return policy
    }
}
