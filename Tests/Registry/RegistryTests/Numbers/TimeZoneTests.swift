import Foundation
import Numbering
import Registry
import RegistryTestSupport
import TestTiers
import Testing

/// Business days in an area code's time zone.
struct TimeZoneTests {
    @Test(
        "A business day ends at local midnight, and a request after 13:00 counts from the next day",
        arguments: [
            // Wednesday 2026-01-14, 12:59 and 13:00 Eastern.
            ("E", "2026-01-14T17:59:59Z", 1, "2026-01-15T05:00:00Z"),
            ("E", "2026-01-14T18:00:00Z", 1, "2026-01-16T05:00:00Z"),
            // A request on the Friday afternoon before Martin Luther King Day counts from Tuesday.
            ("E", "2026-01-16T20:00:00Z", 1, "2026-01-21T05:00:00Z"),
            // Four days over a weekend, in Pacific time.
            ("P", "2026-01-08T16:00:00Z", 4, "2026-01-14T08:00:00Z"),
            // Clocks spring forward on 2026-03-08, so Monday's midnight is an hour earlier in UTC.
            ("E", "2026-03-09T12:00:00Z", 1, "2026-03-10T04:00:00Z"),
            ("C", "2026-11-02T15:00:00Z", 1, "2026-11-03T06:00:00Z"),
            // Hawaii and Guam do not observe daylight saving time.
            ("UTC-10", "2026-07-06T20:00:00Z", 1, "2026-07-07T10:00:00Z"),
            ("UTC+10", "2026-07-06T00:00:00Z", 1, "2026-07-06T14:00:00Z"),
            ("(UTC-10)", "2026-07-06T20:00:00Z", 1, "2026-07-07T10:00:00Z"),
            // Phoenix stays on standard time and Anchorage does not. St. John's has a half-hour offset.
            ("America/Phoenix", "2026-07-06T16:00:00Z", 1, "2026-07-07T07:00:00Z"),
            ("America/Anchorage", "2026-07-06T16:00:00Z", 1, "2026-07-07T08:00:00Z"),
            ("America/St_Johns", "2026-07-06T14:00:00Z", 1, "2026-07-07T02:30:00Z"),
            ("America/Los_Angeles", "2026-07-06T16:00:00Z", 1, "2026-07-07T07:00:00Z"),
            // An unknown area defaults to Eastern time.
            ("Mars/Phobos", "2026-01-14T17:59:59Z", 1, "2026-01-15T05:00:00Z"),
            // An area in two zones: the deadline ends when it has ended in both.
            ("EC", "2026-01-14T17:00:00Z", 1, "2026-01-15T06:00:00Z"),
        ]
    )
    func ends(zone: String, time: String, days: Int, end: String) throws {
        let time = try #require(Timestamp(time))
        let calendar = BusinessCalendar(zone: TimeZones.civilZone(zone, around: time), plan: .northAmerica)
        #expect(calendar.end(ofBusinessDays: days, after: time) == Timestamp(end))
    }

    @Test(
        "An area code's time zone must exist, and is matched case-insensitively",
        arguments: [
            ("america/los_angeles", "America/Los_Angeles"), ("EC", "EC"), ("UTC-10", "UTC-10"), ("Mars/Phobos", nil),
        ]
    )
    func areaCodes(text: String, stored: String?) async throws {
        let fixture = try await RegistryFixture()
        var draft = AreaCodeDraft()
        draft.timeZone = text
        let request = RegistryFixture.request("zone", fixture.administrator)
        let answer = await Answer.of { try await fixture.registry.areaCodes.put(AreaCode(nanp: 212), draft, request) }
        switch answer {
        case .success(let entry): #expect(entry.record.timeZone == stored)
        case .failure(.rejected(.field(let error))): #expect(error.field == "timeZone" && stored == nil)
        default: Issue.record("\(answer)")
        }
    }

    @Test("An area code has its real time zone until its record names another")
    func withoutZone() async throws {
        let fixture = try await RegistryFixture()
        let number = RegistryFixture.number("+18087360001")
        #expect(fixture.registry.ports.calendar(of: number).zone.name == "Pacific/Honolulu")
        let zones: [String?] = [nil, "America/Denver", nil]
        for (index, zone) in zones.enumerated() {
            var draft = AreaCodeDraft()
            draft.timeZone = .some(zone)
            let request = RegistryFixture.request("zone-\(index)", fixture.administrator)
            _ = try await fixture.registry.areaCodes.put(AreaCode(nanp: 808), draft, request)
            let expected: String = zone ?? "Pacific/Honolulu"
            #expect(fixture.registry.ports.calendar(of: number).zone.name == expected)
        }
    }

    @Test("The plan of +1 gives each area code the zone that an import of the built-in table gives it")
    func builtInTable() throws {
        let path: String = RepositoryFile.path("Sources/Program/CPublishedTables/area-codes.csv")
        let time = try #require(Timestamp("2026-07-06T16:00:00Z"))
        for line in try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n").dropFirst() {
            let cells: [String] = line.components(separatedBy: ",")
            let imported: String = TimeZones.civilZone(cells[4], place: cells[2], around: time).name
            let planned: String = NumberingPlan.northAmerica.timeZone(
                of: RegistryFixture.number("+1\(cells[0])7360001")
            )
            #expect(planned == imported, "Run scripts/generate-regions for \(cells[0]).")
        }
    }
}
