import Foundation
import Numbering
import Registry
import Testing

@Suite("The system's tz database")
struct ZoneDatabaseTests {
    /// Returns a compiled zone that lists no changes, so that only `rule` describes it.
    private func file(offset: Int32, rule: String) -> [UInt8] {
        let counts: [UInt8] = [0, 0, 0, 0, 1, 4].flatMap { [0, 0, 0, $0] }
        let kind = withUnsafeBytes(of: offset.bigEndian, Array.init) + [0, 0] + "ABC\0".utf8
        let block = Array("TZif2".utf8) + Array(repeating: 0, count: 15) + counts + kind
        return block + block + "\n\(rule)\n".utf8
    }

    @Test(
        "The yearly rule applies after the listed changes",
        arguments: [
            ("EST5EDT,M3.2.0,M11.1.0", "2046-03-11T06:59:00Z", "2046-03-11 01:59"),
            ("EST5EDT,M3.2.0,M11.1.0", "2046-03-11T07:00:00Z", "2046-03-11 03:00"),
            ("EST5EDT,M3.2.0,M11.1.0", "2046-11-04T04:59:00Z", "2046-11-04 00:59"),
            ("EST5EDT,M3.2.0,M11.1.0", "2046-11-04T05:30:00Z", "2046-11-04 01:30-04:00"),
            ("EST5EDT,M3.2.0,M11.1.0", "2046-11-04T06:00:00Z", "2046-11-04 01:00-05:00"),
            ("EST5EDT,M3.2.0,M11.1.0", "2046-11-04T06:30:00Z", "2046-11-04 01:30-05:00"),
            ("EST5EDT,M3.2.0,M11.1.0", "2046-11-04T07:00:00Z", "2046-11-04 02:00"),
            ("NST3:30NDT,M3.2.0,M11.1.0", "2046-07-01T12:00:00Z", "2046-07-01 09:30"),
            ("GMT0BST,M3.5.0/1,M10.5.0", "2046-03-25T01:00:00Z", "2046-03-25 02:00"),
            ("<+1030>-10:30<+11>-11,M10.1.0,M4.1.0", "2046-01-01T00:00:00Z", "2046-01-01 11:00"),
        ]
    )
    func rules(rule: String, time: String, local: String) throws {
        let time = try #require(Timestamp(time))
        let zone = try #require(ZoneFile(file(offset: 0, rule: rule)))
        #expect(zone.civilZone(named: "Z", around: time).clock(time) == local + " Z")
    }

    @Test("A truncated file is refused")
    func truncated() {
        let bytes = file(offset: 0, rule: "")
        for length in 0..<bytes.count - 2 { #expect(ZoneFile(Array(bytes.prefix(length))) == nil) }
    }

    @Test("An update of the database takes effect, also for a province that has only NANPA's letter")
    func update() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try FileManager.default.createDirectory(
            at: folder.appending(path: "America"),
            withIntermediateDirectories: true
        )
        defer { try? FileManager.default.removeItem(at: folder) }
        try Data("Z America/Vancouver -8 - LMT\nL America/Vancouver Canada/Pacific\n".utf8)
            .write(to: folder.appending(path: "tzdata.zi"))
        let database = ZoneDatabase(folder: folder.path, lifetime: .zero)
        let time = try #require(Timestamp("2027-01-15T20:00:00Z"))
        for (offset, rule, local) in [(Int32(-8), "PST8PDT,M3.2.0,M11.1.0", "12:00"), (-7, "MST7", "13:00")] {
            try Data(file(offset: offset * 3_600, rule: rule)).write(to: folder.appending(path: "America/Vancouver"))
            let zone = TimeZones.civilZone("P", place: "BRITISH COLUMBIA", around: time, in: database)
            #expect(zone.clock(time) == "2027-01-15 \(local) America/Vancouver")
            #expect(
                TimeZones.civilZone("Canada/Pacific", around: time, in: database).reading(time) == zone.reading(time)
            )
        }
    }
}
