import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Selecting and reading numbers in a shared cluster")
struct CompanyNumberTests {
    private let cluster: SharedCluster
    private let guest: OCN = RegistryFixture.ocn("777B")
    private let rival: OCN = RegistryFixture.telnyx
    private var alpha: SharedCluster.Company { cluster.alpha }
    private var registry: Registry { alpha.registry }

    /// Lines 0 and 3 are alpha's, 1 and 4 are beta's, and 2 and 5 belong to a carrier of no member.
    init() async throws {
        cluster = try await SharedCluster(RegistryFixture())
        var draft = OCNDraft()
        draft.company = "Guest"
        _ = try await registry.ocns.put(guest, draft, alpha.request)
        let changes = try NumberChanges(anywhere: ["tags": "test", "notes": "marked"])
        for line in 0..<6 {
            let (ocn, author) = ([RegistryFixture.verizon, rival, guest][line % 3], cluster.companies[line % 3])
            _ = try await registry.numbers.allocate(number(line), to: ocn, changes: changes, author.request)
        }
    }

    private func number(_ line: Int) -> TelephoneNumber { RegistryFixture.number("+1212220\(1_000 + line)") }

    private func line(_ number: TelephoneNumber) -> Int { Int(number.value % 1_000) }

    private func query(limit: Int = 100, _ fill: (inout HoldingsQuery) -> Void = { _ in }) -> HoldingsQuery {
        var query = HoldingsQuery(limit: limit)
        fill(&query)
        return query
    }

    private func lines(_ query: HoldingsQuery) async throws -> [Int] {
        var (query, found) = (query, [Int]())
        repeat {
            let page = try await registry.numbers.list(query, caller: alpha.caller)
            found += page.items.map { line($0.record.number) }
            query.after = page.next
        } while query.after != nil
        return found
    }

    private func aging() async throws -> [Int] { try await lines(query { $0.state = .aging }) }

    @discardableResult
    private func finish(_ order: JobSpec, _ request: RegistryRequest) async throws -> BulkJob {
        _ = try await registry.jobs.submit(order, request)
        await registry.jobs.waitForJobs()
        return try await registry.jobs.job(request.id, caller: request.caller)
    }

    // MARK: - Selections

    @Test("A job covers only the company's carriers until it names another", arguments: ["tag", "all", "range"])
    func jobs(kind: String) async throws {
        let filter = query { $0.tag = kind == "tag" ? "test" : nil }
        var order = JobSpec(
            operation: .release,
            selection: kind == "range" ? .range(first: number(0), count: 6) : .holdings(filter)
        )
        order.isDryRun = true
        let trial = try await finish(order, alpha.request)
        #expect(trial.counts.possible == 2 && trial.changedCarriers == [RegistryFixture.verizon])
        try await finish(trial.carriedOut, alpha.request)
        #expect(try await aging() == [0, 3])
        (order.ocn, order.isDryRun) = (guest, false)
        try await finish(order, alpha.request)
        #expect(try await aging() == [0, 2, 3, 5])
    }

    @Test("A range skips the numbers of others, and the preview of a list names their carriers")
    func atOnce() async throws {
        _ = try await registry.numbers.suspend(number(1), cluster.beta.request)
        var order = JobSpec(operation: .suspend, selection: .range(first: number(0), count: 6))
        let report = try await registry.jobs.place(order, alpha.request)
        #expect(report.results.filter(\.isDone).map { line($0.number) } == [0, 3])
        await #expect(throws: RequestFailure.self) { try await registry.jobs.place(order, cluster.gamma.request) }

        order = JobSpec(operation: .release, selection: .numbers([0, 2, 4].map(number)))
        let (preview, request) = (ChangePreview(for: try alpha.caller), try alpha.request)
        _ = try await preview.observing { try await registry.dryRun().jobs.place(order, request) }
        #expect(
            await registry.routes.warnings(beyondLossesOf: preview) == [
                "This changes numbers of Guest (777B), which belongs to no member company.",
                "This changes numbers of Verizon New York, Inc. (9104), which belongs to your company.",
            ]
        )
    }

    @Test("An undo covers the caller's whole release, but not another company's with the same ID")
    func undo() async throws {
        let own = RegistryFixture.request("cleanup", try alpha.caller)
        _ = try await registry.jobs.place(JobSpec(operation: .release, selection: .numbers([0, 2].map(number))), own)
        _ = try await registry.numbers.release(number(1), RegistryFixture.request("cleanup", cluster.beta.caller))
        try await finish(
            JobSpec(operation: .reclaim, selection: .holdings(query { $0.release = ReleaseFilter(own.id) })),
            alpha.request
        )
        #expect(try await aging() == [])
        #expect(
            try await registry.numbers.list(query { $0.state = .aging }, caller: cluster.beta.caller).items.count == 1
        )
    }

    @Test("A job waits while no quorum confirms its author's rights")
    func unconfirmed() async throws {
        alpha.registers.refuseReads(of: RegisterKeys.charter)
        for ocn in [guest, nil] {
            let order = JobSpec(operation: .suspend, selection: .range(first: number(0), count: 6), ocn: ocn)
            let job = try await finish(order, alpha.request)
            #expect(job.step == .working && job.position == 0)
        }
    }

    @Test("A running job stops when its carrier goes to another member, and is hidden from the other companies")
    func runningJob() async throws {
        let (jobs, request, key) = (registry.jobs, try alpha.request, RegisterKeys.key(number(2)))
        let order = JobSpec(operation: .suspend, selection: .range(first: number(0), count: 1_001), ocn: guest)
        alpha.registers.pause(key)
        _ = try await jobs.submit(order, request)
        await alpha.registers.arrival(key)
        let listed = try await jobs.list(after: nil, limit: 10, caller: alpha.caller).items.map(\.id)
        try await cluster.list([guest], with: "beta")
        let gamma = try cluster.gamma.caller
        #expect(try await jobs.list(after: nil, limit: 10, caller: gamma).items.isEmpty && listed.count == 1)
        for id in listed + [request.id] {
            #expect(await refusal { try await jobs.job(id, caller: gamma) } == .notFound)
            #expect(await refusal { try await jobs.cancel(id, caller: gamma) } == .notFound)
        }
        alpha.registers.resume(key)
        await jobs.waitForJobs()
        let job = try await jobs.job(request.id, caller: alpha.caller)
        #expect(job.step == .cancelled && job.position == 1_000)
        await #expect(throws: RequestFailure.rejected(.denied(.otherOCN))) {
            try await jobs.submit(order, alpha.request)
        }
    }

    // MARK: - Reads

    @Test("Lists and counts have what the administrator oversees, and scan no other records", arguments: [1, 2, 100])
    func lists(limit: Int) async throws {
        for (line, ocn) in [(6, rival), (7, nil), (8, guest)] {
            _ = try await registry.numbers.setAdministrative(number(line), for: ocn, alpha.approved)
        }
        let scans = alpha.registers.scanCount(prefix: RegisterKeys.numberPrefix(""))
        let cases: [(HoldingsQuery, [Int])] = [
            (query(limit: limit), [0, 2, 3, 5, 7, 8]),
            (query(limit: limit) { $0.isDescending = true }, [8, 7, 5, 3, 2, 0]),
            (query(limit: limit) { $0.tag = "test" }, [0, 2, 3, 5]),
            (query(limit: limit) { $0.text = SearchText("tes") }, [0, 2, 3, 5]),
            (query(limit: limit) { $0.text = SearchText("1004") }, []),
            (query(limit: limit) { $0.state = .administrative }, [7, 8]),
        ]
        for (query, expected) in cases {
            #expect(try await lines(query) == expected)
            let total = try await registry.numbers.count(query, caller: alpha.caller)
            #expect(total.isExact && total.count == expected.count)
        }
        #expect(alpha.registers.scanCount(prefix: RegisterKeys.numberPrefix("")) == scans)
    }

    @Test("A custom filter works for the administrator, but confirms nothing about another member")
    func customFilter() async throws {
        let field = CustomField(name: "deal", kind: .text, handling: FieldHandling(.audited))
        _ = try await registry.records.customFields.change(.add(field), alpha.approved)
        let changes = try NumberChanges([field.key: "gold"], plan: nil, fields: [field])
        for line in 0...1 {
            _ = try await registry.numbers.update(number(line), changes: changes, alpha.approved)
        }
        #expect(try await lines(query { $0.custom = CustomFilter("deal=gold") }) == [0])
        #expect(try await lines(query { $0.custom = CustomFilter("deal:none") }) == [2, 3, 5])
    }

    @Test("A number's past stays with the company that had it")
    func past() async throws {
        let (fixture, before) = (cluster.fixture, cluster.fixture.clock.now)
        fixture.clock.advance(seconds: 60)
        _ = try await registry.ports.handOver(number(0), to: rival, alpha.request)
        _ = try await registry.ports.handOver(number(1), to: RegistryFixture.verizon, cluster.beta.request)
        for (line, ocn, author) in [(6, rival, cluster.beta), (7, RegistryFixture.verizon, alpha)] {
            _ = try await registry.numbers.reserve(number(line), for: ocn, author.request)
            _ = try await registry.numbers.release(number(line), author.request)
        }
        let caller = try alpha.caller
        #expect(try await lines(query(limit: 1) { $0.asOf = before }) == [0, 2, 3, 5])
        for line in [0, 4, 6] {
            #expect(
                await refusal { try await registry.numbers.history(of: number(line), caller: caller) }
                    == .denied(.otherOCN)
            )
            #expect(
                await refusal { try await registry.numbers.show(number(line), .number(1), caller: caller) }
                    == .denied(.otherOCN)
            )
        }
        #expect(await registry.numbers.hasHistory(number(7), for: caller))
        let arrived = try await registry.numbers.history(of: number(1), caller: caller).entries
        #expect(arrived.count > 1 && !arrived.flatMap(\.changes).contains { ["notes", "tags"].contains($0.field) })

        let logged = try await registry.log.list(LogQuery(limit: 200), caller: caller).items.compactMap {
            if case .number(let number) = $0.subject { line(number) } else { nil }
        }
        #expect(Set(logged).sorted() == [0, 1, 2, 3, 5, 7])
        let feed = try await registry.changes.list(from: .beginning, limit: 1_000, caller: caller).changes
        let attributed = feed.filter { $0.content.kind == .number && $0.showsActor }.map(\.content.key)
        #expect(attributed.sorted() == [1, 2, 3, 5, 7].map { number($0).description })
        #expect(feed.filter { $0.content.kind == .account }.map(\.content.key) == [alpha.mail.text])
        #expect(feed.count { $0.content.kind == .apiKey } == 2)
    }

    @Test("Reports leave out the other members")
    func reports() async throws {
        for line in 0..<3 { _ = try await registry.numbers.release(number(line), alpha.approved) }
        for (block, ocn) in [("1212221-0", rival), ("1212221-1", guest), ("1212221-2", guest)] {
            _ = try await registry.blocks.change(RegistryFixture.block(block), .grant(ocn), alpha.request)
        }
        for grouping in [ReportGrouping.ocn, .areaCode, .block] {
            var (query, rows) = (ReportQuery(grouping: grouping, limit: 1), [Utilization]())
            repeat {
                let page = try await registry.reports.utilization(query, caller: alpha.caller)
                (rows, query.after) = (rows + page.items.map(\.utilization), page.next)
            } while query.after != nil
            #expect(rows.map(\.capacity).reduce(0, +) == 2_000)
            #expect(rows.map(\.assigned).reduce(0, +) == (grouping == .block ? 0 : 2))
        }
        var (query, found) = (DisconnectionQuery(limit: 1), [Int]())
        repeat {
            let page = try await registry.reports.disconnections(query, caller: alpha.caller)
            (found, query.after) = (found + page.items.map { line($0.number) }, page.next)
        } while query.after != nil
        #expect(found.sorted() == [0, 2])
    }

    @Test("A refusal doesn't confirm the reference of another member's customer")
    func customerReference() async throws {
        let changes = try NumberChanges(anywhere: ["customer": "A-1"])
        let before = await refusal {
            try await registry.numbers.allocate(number(9), to: rival, changes: changes, alpha.request)
        }
        var draft = CustomerDraft()
        (draft.name, draft.reference) = ("Acme", "A-1")
        _ = try await registry.customers.add(draft, RegistryFixture.request("add", cluster.fixture.telnyxCaller))
        let after = await refusal {
            try await registry.numbers.allocate(number(9), to: rival, changes: changes, alpha.request)
        }
        #expect(before != nil && before == after)
    }
}
