import Formats
import Numbering
import Registry
import RegistryTestSupport
import Replication
import TestTiers
import Testing

@Suite("Kept counts")
struct KeptCountTests {
    private let fixture: RegistryFixture
    private var registry: Registry { fixture.registry }

    init() async throws {
        fixture = try await RegistryFixture()
    }

    private func order(_ operation: JobSpec.Operation, _ first: UInt64, count: Int, by caller: Caller) async {
        let number = RegistryFixture.number("+\(first)")
        let request = RegistryRequest(id: registry.records.identifiers.requestID(), caller: caller)
        _ = try? await registry.jobs.place(
            JobSpec(operation: operation, selection: .range(first: number, count: count)),
            request
        )
    }

    private func rowsOfReport(_ registry: Registry, on registers: MemoryRegisters) async throws -> Int {
        let before = registers.rowCount
        _ = try await registry.reports.utilization(ReportQuery(grouping: .ocn, limit: 9), caller: fixture.administrator)
        return registers.rowCount - before
    }

    @Test(
        "They equal a recount as numbers, blocks and the time change, and after a crash",
        arguments: Budget.seeds(brief: 2, deep: 30)
    )
    func recount(seed: UInt64) async throws {
        var random = SplitMix64(seed: seed)
        func draw(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }
        let callers = [fixture.verizonCaller, fixture.telnyxCaller]
        _ = try await registry.countries.put(
            TestCountry.britishPlan,
            RegistryFixture.request("plan", fixture.administrator)
        )
        // The British blocks start and end inside a thousand.
        let blocks = ["1212220", "1212220-1", "442079460950-442079460979", "442079460980-442079461049"]
        var hasDiffered = false
        for step in 0..<60 {
            let (caller, request) = (callers[draw(2)], RegistryFixture.request("step-\(step)", fixture.administrator))
            switch draw(10) {
            case 0: fixture.clock.advance(days: [1, 44, 181][draw(3)])
            case 1, 2:
                _ = try? await registry.blocks.change(
                    RegistryFixture.block(blocks[draw(4)]),
                    .correct(caller.ocn),
                    request
                )
            case 3: await registry.reports.counts.update(from: nil) { if draw(2) == 0 { throw CancellationError() } }
            case 4:
                // Later changes are chosen and visible, but an earlier one may be open.
                let last = fixture.registers.store.lastPosition
                fixture.registers.serveFeed(through: draw(2) == 0 ? last : .max, containing: [:])
            default:
                let first = [12_122_200_950, 442_079_460_950][draw(2)] + UInt64(draw(90))
                await order(
                    [.allocate, .allocate, .release, .suspend][draw(4)],
                    first,
                    count: 1 + draw(20),
                    by: caller
                )
            }
            guard draw(2) == 0, !hasDiffered else { continue }
            let registers = draw(2) == 0 ? fixture.registers.restarted() : fixture.registers
            let node = registers === fixture.registers ? registry : fixture.registry(on: registers)
            if node !== registry { await node.start() }
            let differences = await Recount(node, on: registers, for: fixture.administrator).differences()
            hasDiffered = !differences.isEmpty
            #expect(differences.isEmpty, "E164_TEST_SEED=\(seed), step \(step)")
        }
    }

    @Test("A report reads only the thousands that have changed, also after a restart")
    func cost() async throws {
        await order(.allocate, 12_122_200_000, count: 1_030, by: fixture.verizonCaller)
        await registry.reports.counts.update(from: nil) {}
        let registers = fixture.registers.restarted()
        let restarted = fixture.registry(on: registers)
        await restarted.start()
        #expect(try await rowsOfReport(restarted, on: registers) == 0)
        await order(.release, 12_122_201_000, count: 1, by: fixture.verizonCaller)
        #expect(try await (30..<40).contains(rowsOfReport(registry, on: fixture.registers)))
        #expect(try await rowsOfReport(registry, on: fixture.registers) == 0)
    }

    @Test("The counts that 0.6.0 saved are made again if they took recent numbers for growth")
    func earlierRelease() async throws {
        await order(.allocate, 12_122_200_000, count: 30, by: fixture.verizonCaller)
        await registry.reports.counts.update(from: nil) {}
        let stored = fixture.registers
        let row = try #require(await stored.scan(notes: NotePrefix.thousandCount.bytes).first(1).first)
        // The row ends with the kind of its only entry, in base 128, and the count.
        try #require(row.suffix(3) == [0xC2, 0x03, 30])
        await stored.replaceNotes([row], with: [row.dropLast(3) + [0xC3, 0x01, 30]])
        let registers = fixture.registers.restarted()
        let restarted = fixture.registry(on: registers)
        await restarted.start()
        #expect(try await rowsOfReport(restarted, on: registers) >= 30)
    }

    @Test("A carrier's report doesn't count the changes of others")
    func otherCarriers() async throws {
        await order(.allocate, 12_122_200_000, count: 1_000, by: fixture.verizonCaller)
        await order(.allocate, 12_122_201_000, count: 3, by: fixture.telnyxCaller)
        await registry.reports.counts.update(from: nil) {}
        await order(.release, 12_122_200_000, count: 1, by: fixture.verizonCaller)
        let before = fixture.registers.rowCount
        let report = try await registry.reports.utilization(
            ReportQuery(grouping: .ocn, limit: 9),
            caller: fixture.telnyxCaller
        )
        #expect(report.items.map(\.utilization.assigned) == [3] && fixture.registers.rowCount - before < 10)
    }

    @Test("If much has changed, a page gets the last counts with their time, and the API exact ones")
    func dated() async throws {
        var limits = RegistryFixture.limits
        limits.examinedRows = 1
        let fixture = try await RegistryFixture(limits: limits)
        func report(isImpatient: Bool) async -> (assigned: Int, asOf: Timestamp)? {
            var query = ReportQuery(grouping: .ocn, limit: 1)
            query.isImpatient = isImpatient
            let page = try? await fixture.registry.reports.utilization(query, caller: fixture.verizonCaller)
            return page.map { ($0.items[0].utilization.assigned, $0.asOf) }
        }
        func allocate(from first: String) async throws {
            let order = JobSpec(
                operation: .allocate,
                selection: .range(first: RegistryFixture.number(first), count: 200)
            )
            _ = try await fixture.registry.jobs.place(order, RegistryFixture.request(first, fixture.verizonCaller))
        }
        try await allocate(from: "+12122200000")
        #expect(await report(isImpatient: true) == nil)
        await fixture.registry.reports.counts.update(from: nil) {}
        let counted = fixture.clock.now
        fixture.clock.advance(seconds: 60)
        try await allocate(from: "+12122201000")
        #expect(try #require(await report(isImpatient: true)) == (200, counted))
        #expect(try #require(await report(isImpatient: false)) == (400, fixture.clock.now))
    }

    @Test("A report stops counting when its client has left, and the next one goes on from there")
    func abandoned() async throws {
        for code in 300..<420 where code % 100 != 11 {
            await order(.allocate, 12_120_000_000 + UInt64(code) * 10_000, count: 1, by: fixture.verizonCaller)
        }
        let query = ReportQuery(grouping: .ocn, limit: 9)
        let answer = await Reading.$client.withValue(Reading.Client { true }) {
            await Answer.of { try await registry.reports.utilization(query, caller: fixture.administrator) }
        }
        #expect(answer.setback?.isTemporary == true)
        #expect(await (50..<100).contains(registry.reports.counts.progress()))
        #expect(try await (1..<30).contains(rowsOfReport(registry, on: fixture.registers)))
        #expect(await Recount(registry, on: fixture.registers, for: fixture.administrator).differences().isEmpty)
    }
}
