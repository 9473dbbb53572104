/// A country's weekend and public holidays. Days are counted from 1970-01-01.
struct BusinessDays {
    private enum Holiday {
        case once(Int)
        case yearly(month: Int, day: Int, Substitute?)
        /// Week 4 is the month's last week.
        case weekday(month: Int, week: Int, weekday: Int)
        case easter(offset: Int)
    }

    /// The day off for a holiday that falls on a weekend.
    private enum Substitute: String {
        case next, nearest
    }

    /// Monday is 0.
    private let weekend: [Int]
    private let holidays: [Holiday]

    private static let weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
    private static let weeks = ["first", "second", "third", "fourth", "last"]

    init(weekend: PlanReader?, holidays: PlanReader?) throws(PlanError) {
        // These limits leave every year some business days.
        if let weekend, weekend.items.count > 3 { throw weekend.error("must have at most 3 days") }
        if let holidays, holidays.items.count > 150 { throw holidays.error("must have at most 150 entries") }
        self.weekend =
            try weekend?.all("must be a day, such as fri") { Self.weekdays.firstIndex(of: $0.lowercased()) } ?? [5, 6]
        let rule =
            "must be a holiday with the month first, such as 12-25, 12-25 next, easter+1, 05 last mon or 2027-06-03"
        self.holidays = try holidays?.all(rule, Self.holiday) ?? []
    }

    private static func holiday(_ text: String) -> Holiday? {
        let words = text.lowercased().split(separator: " ").map(String.init)
        guard let first = words.first else { return nil }
        if let date = CivilDate(text) { return .once(date.daysSinceEpoch) }
        if first.hasPrefix("easter") {
            let offset = words.joined().dropFirst("easter".count)
            return (offset.isEmpty ? 0 : Int(offset)).flatMap { (-80...80).contains($0) ? .easter(offset: $0) : nil }
        }
        if words.count == 3, let month = Int(first), (1...12).contains(month), let week = weeks.firstIndex(of: words[1])
        {
            return weekdays.firstIndex(of: words[2]).map { .weekday(month: month, week: week, weekday: $0) }
        }
        let substitute = words.count == 2 ? Substitute(rawValue: words[1]) : nil
        guard let date = CivilDate("2000-" + first), words.count == 1 || substitute != nil else { return nil }
        return .yearly(month: date.month, day: date.day, substitute)
    }

    func contains(_ day: Int) -> Bool {
        guard !isWeekend(day) else { return false }
        // A substitute day can fall in the year before or after its holiday.
        let years = CivilDate(daysSinceEpoch: day - 14).year...CivilDate(daysSinceEpoch: day + 14).year
        let dates = years.flatMap { year in
            holidays.compactMap { holiday in Self.day(of: holiday, in: year).map { (day: $0, holiday: holiday) } }
        }
        var daysOff = dates.map(\.day)
        for case (var moved, .yearly(_, _, let substitute?)) in dates where isWeekend(moved) {
            if substitute == .nearest, !isWeekend(moved - 1) {
                moved -= 1
            } else {
                while isWeekend(moved) || daysOff.contains(moved) { moved += 1 }
            }
            daysOff.append(moved)
        }
        return !daysOff.contains(day)
    }

    func isWeekend(_ day: Int) -> Bool { weekend.contains(Self.weekday(of: day)) }

    /// January 1, 1970 was a Thursday.
    private static func weekday(of day: Int) -> Int { (day + 3) % 7 }

    private static func day(of holiday: Holiday, in year: Int) -> Int? {
        switch holiday {
        case .once(let day): return day
        case .yearly(let month, let day, _): return CivilDate(year: year, month: month, day: day)?.daysSinceEpoch
        case .easter(let offset): return easter(in: year).map { $0 + offset }
        case .weekday(let month, let week, let wanted):
            guard let first = CivilDate(year: year, month: month, day: 1)?.daysSinceEpoch else { return nil }
            let day = first + (wanted - weekday(of: first) + 7) % 7 + 7 * week
            return CivilDate(daysSinceEpoch: day).month == month ? day : day - 7
        }
    }

    /// Returns the Sunday after the paschal full moon. Source: Gauss's formula, as amended by H. Lichtenberg (1997).
    private static func easter(in year: Int) -> Int? {
        let (century, cycle) = (year / 100, year % 19)
        let shift = 15 + (3 * century + 3) / 4 - (8 * century + 13) / 25
        let age = (19 * cycle + shift) % 30
        guard let equinox = CivilDate(year: year, month: 3, day: 21)?.daysSinceEpoch else { return nil }
        let fullMoon = equinox + age - (age + cycle / 11) / 29
        return fullMoon + 7 - (weekday(of: fullMoon) + 1) % 7
    }
}
