import Numbering

extension Records {
    /// Returns the business calendar of a number's location.
    func calendar(of number: TelephoneNumber?) -> BusinessCalendar {
        let plan = tables.policy.numbering.customs(of: number?.callingCode)
        // A plan file lists its own extra holidays.
        var calendar = BusinessCalendar(
            zone: number.map { TimeZones.zone(of: $0, in: self) } ?? .utc,
            holidays: plan.has(.builtIn) ? tables.policy.porting.holidays : [],
            plan: plan
        )
        calendar.kind = number.flatMap(plan.kind)
        return calendar
    }
}
