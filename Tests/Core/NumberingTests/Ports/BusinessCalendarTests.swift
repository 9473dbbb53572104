import Numbering
import Testing

/// Checks business days against known calendar dates. The registry's tests cover real time zones.
struct BusinessCalendarTests {
    @Test(
        "Federal holidays are not business days on the date they are observed",
        arguments: [
            "2026-01-01", "2026-01-19", "2026-02-16", "2026-05-25", "2026-06-19", "2026-07-03", "2026-09-07",
            "2026-10-12", "2026-11-11", "2026-11-26", "2026-12-25", "2027-07-05", "2027-12-24", "2028-12-25",
            "2021-12-31",
        ]
    )
    func holidays(day: String) {
        let morning = known(Timestamp(day + "T14:00:00Z"), day)
        let calendar = BusinessCalendar(zone: .utc, plan: .northAmerica)
        let same = known(Timestamp(day + "T00:00:00Z"), day).adding(days: 1)
        #expect(calendar.end(ofBusinessDays: 1, after: morning.adding(milliseconds: -7_200_000)) > same)
    }

    @Test("Operator-defined holidays count, and adjacent days stay business days")
    func ownHolidays() {
        let calendar = BusinessCalendar(zone: .utc, holidays: ["2026-12-24", "no date"], plan: .northAmerica)
        #expect(calendar.end(ofBusinessDays: 1, after: "2026-12-24T09:00:00Z") == "2026-12-29T00:00:00Z")
        #expect(calendar.end(ofBusinessDays: 1, after: "2026-12-23T09:00:00Z") == "2026-12-24T00:00:00Z")
        #expect(calendar.noonOfBusinessDay(before: "2026-12-29T00:00:00Z") == "2026-12-23T12:00:00Z")
    }

    @Test("A day ends at the clock change if midnight is skipped, and at the second midnight if it repeats")
    func changes() {
        let zone = CivilZone(
            name: "Test",
            offset: 3_600,
            changes: [.init(at: "2026-03-02T23:00:00Z", to: 7_200), .init(at: "2026-10-01T22:00:00Z", to: 3_600)]
        )
        let calendar = BusinessCalendar(zone: zone, plan: .northAmerica)
        #expect(calendar.end(ofBusinessDays: 1, after: "2026-03-02T08:00:00Z") == "2026-03-02T23:00:00Z")
        #expect(calendar.end(ofBusinessDays: 1, after: "2026-10-01T08:00:00Z") == "2026-10-01T23:00:00Z")
    }
}
