import Numbering
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Searching a carrier's holdings")
struct HoldingsTests {
    private static let names = ["ANNA PIZZA", "BERTA", "PIZZA PLAZA", "CAFE 24", nil]
    private static let types: [LineType?] = [.mobile, .landline, .voip, nil]

    /// 60 numbers of two carriers in two area codes, some of them aging, with names, types and tags.
    private func fixture() async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        for index in 0..<60 {
            let caller = index % 3 == 0 ? fixture.telnyxCaller : fixture.verizonCaller
            let first = RegistryFixture.number(index % 2 == 0 ? "+12122200000" : "+14152200000")
            let number = try #require(first.advanced(by: index * 137))
            var values: [String: String] = [:]
            values["cnam"] = Self.names[index % Self.names.count]
            values["type"] = Self.types[index % Self.types.count]?.rawValue
            values["tags"] = index % 7 == 0 ? "vip,pizzeria" : ""
            let changes = try NumberChanges(values)
            let request = RegistryFixture.request("a\(index)", caller)
            _ = try await registry.numbers.allocate(number, to: nil, changes: changes, request)
            if index % 5 == 0 {
                _ = try await registry.numbers.release(number, RegistryFixture.request("r\(index)", caller))
            }
        }
        return fixture
    }

    private func all(
        _ fixture: RegistryFixture,
        _ query: HoldingsQuery,
        caller: Caller
    ) async throws -> [NumberRecord] {
        var query = query
        var found: [NumberRecord] = []
        repeat {
            let page = try await fixture.registry.numbers.list(query, caller: caller)
            #expect(page.items.count <= query.limit)
            found += page.items.map(\.record)
            query.after = page.next
        } while query.after != nil
        return found
    }

    @Test("Every combination of filters returns the same results as a full scan", arguments: [1, 3, 50])
    func combinations(limit: Int) async throws {
        let fixture = try await fixture()
        let now = fixture.registry.records.now
        let everything = try await all(fixture, HoldingsQuery(limit: 1_000), caller: fixture.administrator)
        #expect(everything.count == 60)
        let ocns: [OCN?] = [nil, RegistryFixture.verizon]
        let texts: [String?] = [nil, "pizza", "Piz ann", "220 0", "41", "vip", "vip cafe 2", "pizza nobody", "nobody"]
        let states: [NumberState?] = [nil, .assigned, .aging, .suspended]
        for ocn in ocns {
            for text in texts {
                for state in states {
                    for type in [nil, LineType.mobile] {
                        for area in [nil, AreaCode("415")] {
                            var query = HoldingsQuery(limit: limit)
                            query.ocn = ocn
                            query.text = text.flatMap { SearchText($0) }
                            query.state = state
                            query.type = type
                            query.areaCode = area
                            let expected = everything.filter { record in
                                (ocn == nil || record.ocn == ocn)
                                    && (state == nil || record.effectiveState(at: now) == state)
                                    && (type == nil || record.type == type)
                                    && (area == nil || record.number.areaCode == area)
                                    && matches(record, text)
                            }
                            let found = try await all(fixture, query, caller: fixture.administrator)
                            #expect(
                                Set(found.map(\.number)) == Set(expected.map(\.number))
                                    && found.count == expected.count,
                                "\(String(describing: query))"
                            )
                        }
                    }
                }
            }
        }
    }

    @Test(
        "A search by state or country lists each number once, although the country has no row",
        arguments: [1, 4, 50]
    )
    func places(limit: Int) async throws {
        let fixture = try await RegistryFixture()
        let (numbers, caller) = (fixture.registry.numbers, fixture.verizonCaller)
        let locations = ["Nyack", "Ottawa, ON K1A 0B1, Canada", "Newark, NJ 07102, USA", "Utica, NY 13501, USA"]
        var random = SplitMix64(seed: UInt64(limit))
        for step in 0..<150 {
            let number = try #require(RegistryFixture.number("+12122200000").advanced(by: step % 60))
            let changes = try NumberChanges([
                "location": try #require(locations.randomElement(using: &random)),
                "cnam": try #require(["ANNA", "USA BANK", "USAGE", "NYLA"].randomElement(using: &random)),
            ])
            let request = RegistryFixture.request("r\(step)", caller)
            if step < 60 {
                _ = try await numbers.allocate(number, to: nil, changes: changes, request)
            } else {
                _ = try await numbers.update(number, changes: changes, request)
            }
            guard step % 30 == 29 else { continue }
            let everything = try await all(fixture, HoldingsQuery(limit: 1_000), caller: caller)
            for text in [
                "ny", "n", "us", "u", "can", "on", "usag", "anna us", "anna nj", "usa ny", "ny 13501", "u usa",
            ] {
                var query = HoldingsQuery(limit: limit)
                query.text = SearchText(text)
                let found = try await all(fixture, query, caller: caller).map(\.number)
                #expect(found.sorted() == everything.filter { matches($0, text) }.map(\.number), "\(text)")
            }
        }
    }

    /// An independent implementation of the text search rule.
    private func matches(_ record: NumberRecord, _ text: String?) -> Bool {
        guard let text else { return true }
        if text.allSatisfy({ $0.isNumber || $0 == " " }) {
            return record.number.digits.contains(text.filter { $0 != " " })
        }
        let texts = [record.cnam ?? "", record.location ?? ""] + record.tags
        let words = texts.flatMap { $0.uppercased().split(separator: " ") }
        return text.uppercased().split(separator: " ").allSatisfy { part in words.contains { $0.hasPrefix(part) } }
    }

    @Test("A page scans a bounded number of rows, and the next page continues from there")
    func budget() async throws {
        var limits = RegistryFixture.limits
        limits.examinedRows = 64
        limits.examinedRecords = 5
        let fixture = try await RegistryFixture(limits: limits)
        let order = JobSpec(
            operation: .allocate,
            selection: .range(first: RegistryFixture.number("+12122200000"), count: 300)
        )
        _ = try await fixture.registry.jobs.place(order, RegistryFixture.request("o", fixture.verizonCaller))
        let last = RegistryFixture.number("+12122200299")
        _ = try await fixture.registry.numbers.update(
            last,
            changes: try NumberChanges(["type": "voip"]),
            RegistryFixture.request("u", fixture.verizonCaller)
        )
        var query = HoldingsQuery(limit: 100)
        query.type = .voip
        let first = try await fixture.registry.numbers.list(query, caller: fixture.verizonCaller)
        #expect(first.items.isEmpty)
        #expect(first.next != nil)
        let found = try await all(fixture, query, caller: fixture.verizonCaller)
        #expect(found.map(\.number) == [last])
        // Digits lead straight to the numbers that have them.
        query.type = nil
        query.text = SearchText("0299")
        let page = try await fixture.registry.numbers.list(query, caller: fixture.verizonCaller)
        #expect(page.items.map(\.record.number) == [last] && page.next == nil)
    }

    @Test(
        "Search text is treated as digits or words",
        arguments: ["", "   ", "+-", String(repeating: "x", count: 101)]
    )
    func nothingToLookFor(text: String) {
        #expect(SearchText(text) == nil)
    }

    @Test("Cursors round-trip through their text form", arguments: ["12125550123", "12125550123.414e4e41"])
    func cursors(text: String) {
        #expect(HoldingsCursor(text)?.description == text)
        #expect(HoldingsCursor(text + ".") == nil)
        #expect(HoldingsCursor("x" + text) == nil)
    }

    @Test(
        "A number's status decodes the same with or without the rest of its record",
        arguments: NumberState.allCases
    )
    func standing(state: NumberState) async throws {
        let fixture = try await RegistryFixture()
        let number = RegistryFixture.number("+12122200001")
        let request = RegistryFixture.request("1", fixture.verizonCaller)
        let entry = try await fixture.registry.numbers.allocate(number, to: nil, changes: .none, request)
        var record = entry.record
        record.state = state
        for until in [nil, fixture.registry.records.now, fixture.registry.records.now.adding(days: 1)] {
            record.stateUntil = until
            let standing = NumberStanding(RecordCodec.encode(record))
            #expect(
                standing.isAvailable(at: fixture.registry.records.now)
                    == record.isAvailable(at: fixture.registry.records.now)
            )
        }
    }
}
