import Numbering
import Replication
import Testing

struct TimestampTests {
    @Test(
        "Instants are written in RFC 3339",
        arguments: [
            (0, "1970-01-01T00:00:00.000Z"),
            (1, "1970-01-01T00:00:00.001Z"),
            (951_782_400_000, "2000-02-29T00:00:00.000Z"),
            (1_433_424_736_000, "2015-06-04T13:32:16.000Z"),
            (4_107_542_399_999, "2100-02-28T23:59:59.999Z"),
            (4_107_542_400_000, "2100-03-01T00:00:00.000Z"),
            (253_402_300_799_999, "9999-12-31T23:59:59.999Z"),
        ]
    )
    func text(milliseconds: UInt64, text: String) {
        #expect(Timestamp(millisecondsSinceEpoch: milliseconds).description == text)
        #expect(Timestamp(text)?.millisecondsSinceEpoch == milliseconds)
    }

    /// The reference implementation counts the days of each month in turn, using the leap-year rule.
    @Test("Every day in 500 years maps to the correct date")
    func slowTwin() {
        var days: UInt64 = 0
        var wrong: [String] = []
        for year in 1970..<2470 {
            let isLeap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
            let lengths = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
            for (month, length) in lengths.enumerated() {
                for day in 1...length {
                    let date = "\(year)-\(twoDigits(month + 1))-\(twoDigits(day))"
                    let instant = Timestamp(millisecondsSinceEpoch: days * 86_400_000)
                    // One expectation for each of 180,000 days would take longer than the test.
                    if instant.description != date + "T00:00:00.000Z" || Timestamp(date + "T00:00:00Z") != instant {
                        wrong.append(date)
                    }
                    days += 1
                }
            }
        }
        #expect(wrong.isEmpty)
    }

    @Test("Formatted timestamps can be parsed back", arguments: 0..<50 as Range<UInt64>)
    func roundTrip(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        for _ in 0..<100 {
            let instant = Timestamp(millisecondsSinceEpoch: .random(in: 0...253_402_300_799_999, using: &random))
            #expect(Timestamp(instant.description) == instant, "replay with seed \(seed)")
        }
    }

    @Test(
        "Fractional seconds have millisecond precision",
        arguments: [("", 0), (".1", 100), (".12", 120), (".123", 123), (".1239", 123), (".000000001", 0)]
    )
    func fractions(fraction: String, milliseconds: UInt64) {
        #expect(Timestamp("1970-01-01T00:00:00\(fraction)Z")?.millisecondsSinceEpoch == milliseconds)
    }

    @Test(
        "Invalid timestamps are rejected",
        arguments: [
            "", "2026-01-31", "2026-01-31T12:00:00", "2026-01-31T12:00:00+00:00", "2026-01-31t12:00:00Z",
            "2026-01-31 12:00:00Z", "2026-02-29T00:00:00Z", "2026-04-31T00:00:00Z", "2026-13-01T00:00:00Z",
            "2026-00-01T00:00:00Z", "2026-01-00T00:00:00Z", "2026-01-32T00:00:00Z", "2100-02-29T00:00:00Z",
            "1969-12-31T23:59:59Z", "0000-01-01T00:00:00Z", "2026-01-31T24:00:00Z", "2026-01-31T12:60:00Z",
            "2026-01-31T12:00:60Z", "2026-01-31T12:00:00.Z", "2026-01-31T12:00:00.1234567890Z",
            "2026-01-31T12:00:00ZZ", "+026-01-31T12:00:00Z", "２026-01-31T12:00:00Z",
            "2026-01-31T12:00:00Z" + String(repeating: "0", count: 10_000),
        ]
    )
    func notAnInstant(text: String) {
        #expect(Timestamp(text) == nil)
    }

    @Test(
        "Times can have any zone, with or without seconds",
        arguments: [
            "2026-01-31T12:00:00Z", "2026-01-31T07:00:00-05:00", "2026-01-31T07:00-05:00", "2026-01-31T17:30+05:30",
            "2026-01-31T12:00:00.000+00:00", "2026-01-31 12:00:00 UTC", "2026-01-31 12:00Z", "2026-01-31t12:00:00z",
            "2026-02-01T02:00:00+1400", " 2026-01-31T12:00:00Z\r\n", "2026-01-31T07:00:00\u{2212}05:00",
            "2026-01-31T17:30:00 05:30",
        ]
    )
    func typed(text: String) {
        #expect(Timestamp(typed: text) == "2026-01-31T12:00:00Z")
    }

    @Test("Where a date is accepted, it means the start or the end of that day")
    func day() {
        #expect(Timestamp(typed: "2026-01-31", day: .beginning) == "2026-01-31T00:00:00Z")
        #expect(Timestamp(typed: "2026-01-31", day: .end) == "2026-01-31T23:59:59.999Z")
        #expect(Timestamp(typed: "2026-01-31") == nil)
    }

    @Test("A time without a zone uses the zone that the form specifies")
    func place() {
        let zone = CivilZone(
            name: "America/New_York",
            offset: -18_000,
            changes: [.init(at: "2026-03-08T07:00:00Z", to: -14_400)]
        )
        #expect(Timestamp(typed: "2026-02-07T22:00", in: zone) == "2026-02-08T03:00:00Z")
        #expect(Timestamp(typed: "2026-04-04 22:00", in: zone) == "2026-04-05T02:00:00Z")
        #expect(Timestamp(typed: "2026-02-07T22:00Z", in: zone) == "2026-02-07T22:00:00Z")
        #expect(Timestamp(typed: "2026-02-07T22:00") == nil)
        #expect(zone.reading("2026-02-08T03:00:00Z") == "2026-02-07T22:00:00Z")
    }

    @Test("The same instant can be written with any offset", arguments: 0..<20 as Range<UInt64>)
    func offsets(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        for _ in 0..<100 {
            let minutes = Int64.random(in: -1439...1439, using: &random)
            let instant = Timestamp(
                millisecondsSinceEpoch: .random(in: 86_400_000...253_402_214_400_000, using: &random)
            )
            let local = instant.adding(milliseconds: minutes * 60_000).description.dropLast()
            let (hours, rest) = (Int(minutes.magnitude) / 60, Int(minutes.magnitude) % 60)
            let text = local + (minutes < 0 ? "-" : "+") + twoDigits(hours) + ":" + twoDigits(rest)
            #expect(Timestamp(typed: text) == instant, "\(text), replay with seed \(seed)")
        }
    }

    @Test(
        "Other text is not parsed as a time",
        arguments: [
            "", "2026-01-31T12:00:00", "2026-01-31T12:00", "2026-01-31T12Z", "31.01.2026", "01/31/2026", "2026-02-30",
            "2026-01-31T12:00:00+24:00", "2026-01-31T12:00:00-05:60", "2026-01-31T12:00:00 EST",
            "2026-01-31T12:00:00-5",
            "1970-01-01T00:00:00+01:00", "9999-12-31T23:59:59-01:00", "yesterday",
            "2026-01-31T12:00:00Z" + String(repeating: "0", count: 10_000),
        ]
    )
    func notATime(text: String) {
        #expect(Timestamp(typed: text, day: .end) == nil)
    }

    @Test("A day is 24 hours, and results are clamped to the calendar's range")
    func adding() {
        let instant: Timestamp = "2026-01-31T12:00:00.123Z"
        #expect(instant.adding(days: 45) == "2026-03-17T12:00:00.123Z")
        #expect(instant.adding(days: -31) == "2025-12-31T12:00:00.123Z")
        #expect(instant.adding(days: .max) == .latest)
        #expect(instant.adding(days: .min) == .epoch)
        #expect(instant.adding(milliseconds: -1) == "2026-01-31T12:00:00.122Z")
        #expect(Timestamp.epoch.adding(milliseconds: .min) == .epoch)
        #expect(Timestamp.latest.adding(milliseconds: 1) == .latest)
    }

    private func twoDigits(_ value: Int) -> String {
        value < 10 ? "0\(value)" : "\(value)"
    }
}
