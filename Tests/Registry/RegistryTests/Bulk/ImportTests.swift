import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Imports")
struct ImportTests {
    private func row(_ line: Int, _ block: String, _ ocn: String) -> BlockImportRow {
        BlockImportRow(
            line: line,
            prefix: RegistryFixture.block(block),
            ocn: RegistryFixture.ocn(ocn),
            companyType: .clec
        )
    }

    @Test("Blocks are granted once; repeating the import changes nothing; unknown OCNs are added")
    func blocks() async throws {
        let fixture = try await RegistryFixture()
        let rows = [
            row(1, "1212220", "9104"), row(2, "1212220-1", "8888"), row(3, "1212958", "7777"),
            row(5, "1212221", "MULT"),
        ]
        let request = RegistryFixture.request("i", fixture.administrator)
        let first = try await fixture.registry.blocks.importRows(rows, addsOCNs: true, request)
        let second = try await fixture.registry.blocks.importRows(
            rows,
            addsOCNs: true,
            RegistryFixture.request("j", fixture.administrator)
        )
        #expect(first.changed == 2)
        #expect(first.problems.map(\.line) == [3, 5])
        let again = try await fixture.registry.blocks.importRows(rows, addsOCNs: true, request)
        #expect(again.changed == 2 && again.unchanged == 0)
        #expect(second.changed == 0)
        #expect(second.unchanged == 2)
        #expect(fixture.registry.records.tables.company(of: RegistryFixture.ocn("8888")) == "OCN 8888")
        #expect(fixture.registry.records.tables.ocn(RegistryFixture.ocn("7777")) == nil, "its one row was rejected")
        let page = await fixture.registry.blocks.list(BlockQuery(ocn: RegistryFixture.verizon, limit: 10))
        #expect(page.items.map(\.record.prefix) == [RegistryFixture.block("1212220")])
    }

    @Test("Each block goes to its own carrier, of its own type, in whatever order the rows are")
    func holders() async throws {
        let fixture = try await RegistryFixture()
        let holders = ["9104", "8888", "9104", "7777", "8888", "9104"]
        var rows = holders.enumerated().map { row($0 + 1, "121222\($0)-\($0)", $1) }
        rows[1].companyType = .wireless
        rows.swapAt(2, 4)
        let request = RegistryFixture.request("i", fixture.administrator)
        let report = try await fixture.registry.blocks.importRows(rows, addsOCNs: true, request)
        #expect(report.changed == 6)
        let found = (0..<6).map { fixture.registry.blocks.show(RegistryFixture.block("121222\($0)-\($0)"))?.record }
        #expect(found.map { $0?.holder?.description } == holders)
        #expect(found[1]?.companyType == .wireless)
    }

    @Test("Rows wait while their carrier cannot be added, and are not rejected for that")
    func carrierNotAdded() async throws {
        let fixture = try await RegistryFixture()
        let rows = [row(1, "1212220", "8888"), row(2, "1212221", "9104")]
        let request = RegistryFixture.request("i", fixture.administrator)
        for mishap in [MemoryRegisters.Mishap.refused(.noQuorum), .unknown(isWritten: false)] {
            fixture.registers.prepare(mishap)
            #expect(
                await failure { try await fixture.registry.blocks.importRows(rows, addsOCNs: true, request) }
                    == .unavailable(.noQuorum)
            )
        }
        let report = try await fixture.registry.blocks.importRows(rows, addsOCNs: true, request)
        #expect(report.changed == 2)
    }

    @Test("A list can set a block's LRN, and a list without one leaves it unchanged")
    func routing() async throws {
        let fixture = try await RegistryFixture()
        let block = RegistryFixture.block("1212220-1")
        let switches = [nil, "+12125550000", nil, "+12125550001"].map { $0.map { RegistryFixture.number($0) } }
        var found: [String?] = []
        for (line, number) in switches.enumerated() {
            var row = row(1, "1212220-1", "9104")
            row.routingNumber = number
            let request = RegistryFixture.request("import\(line)", fixture.administrator)
            _ = try await fixture.registry.blocks.importRows([row], addsOCNs: false, request)
            found.append(fixture.registry.blocks.show(block)?.record.routingNumber?.description)
        }
        #expect(found == [nil, "+12125550000", "+12125550000", "+12125550001"])
        #expect(fixture.registry.blocks.show(block)?.version == 3)
    }

    @Test("Numbers are allocated, updated, or left unchanged according to their rows")
    func numbers() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        func rows(_ name: String) throws -> [NumberImportRow] {
            try ["+12122200001", "+12122200002"].enumerated().map { line, number in
                NumberImportRow(
                    line: line + 2,
                    number: RegistryFixture.number(number),
                    ocn: nil,
                    changes: try NumberChanges(["cnam": name])
                )
            }
        }
        var counts: [[Int]] = []
        for (id, name) in [("a", "ONE"), ("b", "ONE"), ("c", "TWO")] {
            let request = RegistryFixture.request(id, caller)
            let report = try await fixture.registry.jobs.importNumbers(try rows(name), request)
            counts.append([report.changed, report.unchanged, report.problems.count])
        }
        #expect(counts == [[2, 0, 0], [0, 2, 0], [2, 0, 0]])
        // A part that is retried after a lost response returns the original results.
        let repeated = RegistryFixture.request("c", caller)
        let again = try await fixture.registry.jobs.importNumbers(try rows("TWO"), repeated)
        #expect([again.changed, again.unchanged] == [2, 0])
        let request = RegistryFixture.request("d", fixture.telnyxCaller)
        let report = try await fixture.registry.jobs.importNumbers(try rows("X"), request)
        #expect(report.problems.count == 2)
    }

    @Test("A node that has caught up reports from its own copy what a quorum would, and stores the same")
    func caughtUp() async throws {
        var results: [[String]] = []
        for isCaughtUp in [false, true] {
            let fixture = try await RegistryFixture()
            let states: [NumberState?] = [nil, .assigned, .suspended, .intermediate, .aging, .reserved]
            let cases = states.flatMap { old in states.flatMap { new in ["ONE", "TWO"].map { (old, new, $0) } } }
            func rows(_ wanted: [(NumberState?, String)]) throws -> [NumberImportRow] {
                try wanted.enumerated().map { line, cells in
                    let number = RegistryFixture.number("+\(12_122_200_100 + line)")
                    let changes = [.aging, .reserved].contains(cells.0) ? .none : try NumberChanges(["cnam": cells.1])
                    var row = NumberImportRow(
                        line: line,
                        number: number,
                        ocn: RegistryFixture.verizon,
                        changes: changes
                    )
                    (row.state, row.hasCustomerColumn) = (cells.0, true)
                    return row
                }
            }
            let (first, second) = (try rows(cases.map { ($0.0, "ONE") }), try rows(cases.map { ($0.1, $0.2) }))
            let (own, rival) = (fixture.verizonCaller, fixture.telnyxCaller)
            var result: [String] = []
            // The second file is retried, sent as a new request, and sent by a rival who must not learn that it matches.
            for (id, caller) in [("a", own), ("b", own), ("b", own), ("c", own), ("d", rival)] {
                let report = try await fixture.registry.jobs.importNumbers(
                    id == "a" ? first : second,
                    isCaughtUp: isCaughtUp,
                    RegistryFixture.request(id, caller)
                )
                result.append("\(report.changed) \(report.unchanged) \(report.withoutCustomer) \(report.problems)")
                if id == "c" { #expect(report.changed == 0 && report.unchanged > 30) }
                if id == "d" { #expect(report.withoutCustomer == 0 && report.problems.count > 50) }
            }
            let versions = first.map { fixture.registers.local(RegisterKeys.key($0.number))?.version.number }
            results.append(result + ["\(versions)"])
        }
        #expect(results[0] == results[1])
    }

    @Test("A row that breaks a rule is rejected without a round, unless the carrier already holds its number")
    func rules() async throws {
        let fixture = try await RegistryFixture()
        func row(_ line: Int, _ number: String) throws -> NumberImportRow {
            NumberImportRow(
                line: line,
                number: RegistryFixture.number(number),
                ocn: nil,
                changes: try NumberChanges(["cnam": "ANNA"])
            )
        }
        let own = try row(2, "+12122200001")
        let request = RegistryFixture.request("a", fixture.verizonCaller)
        _ = try await fixture.registry.jobs.importNumbers([own], request)
        var draft = AreaCodeDraft()
        draft.status = .closed
        let areaCode = try #require(AreaCode("212"))
        let close = RegistryFixture.request("close", fixture.administrator)
        _ = try await fixture.registry.areaCodes.put(areaCode, draft, close)
        let before = fixture.registers.proposalCount
        let rows = [own] + (try ["+12122200002", "+19112200001"].enumerated().map { try row($0 + 3, $1) })
        let again = RegistryFixture.request("b", fixture.verizonCaller)
        let report = try await fixture.registry.jobs.importNumbers(rows, again)
        #expect(report.unchanged == 1 && report.problems.map(\.line) == [3, 4])
        #expect(fixture.registers.proposalCount == before + 1)
    }

    @Test("Holdings list a carrier's numbers that match the filters")
    func holdings() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        let order = JobSpec(
            operation: .allocate,
            selection: .range(first: RegistryFixture.number("+12122200000"), count: 30)
        )
        _ = try await fixture.registry.jobs.place(order, RegistryFixture.request("o", caller))
        _ = try await fixture.registry.numbers.release(
            RegistryFixture.number("+12122200005"),
            RegistryFixture.request("r", caller)
        )
        var query = HoldingsQuery(limit: 10)
        query.state = .assigned
        var found: [TelephoneNumber] = []
        repeat {
            let page = try await fixture.registry.numbers.list(query, caller: caller)
            found += page.items.map(\.record.number)
            query.after = page.next
        } while query.after != nil
        #expect(found.count == 29)
        #expect(found == found.sorted())
        query = HoldingsQuery(limit: 1)
        query.ocn = RegistryFixture.telnyx
        #expect(await refusal { try await fixture.registry.numbers.list(query, caller: caller) } == .denied(.otherOCN))
        query = HoldingsQuery(limit: 1_000)
        let all = try await fixture.registry.numbers.list(query, caller: fixture.administrator)
        #expect(all.items.count == 30)
    }
}
