import Numbering
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Orders as jobs")
struct JobTests {
    private let first = RegistryFixture.number("+12122200000")

    /// Waits until a job has ended; its runner works in the background.
    private func end(_ fixture: RegistryFixture, _ id: String, _ caller: Caller) async throws -> OrderJob {
        let request = RegistryFixture.request(id, caller)
        let deadline = ContinuousClock.now + .seconds(300)
        while ContinuousClock.now < deadline {
            guard case .done(let job, _) = await fixture.registry.orders.job(request.id, caller: caller) else {
                throw Unexpected()
            }
            if job.step.isEnd { return job }
            try await Task.sleep(for: .milliseconds(5))
        }
        throw Unexpected()
    }

    private func range(_ count: Int, dry: Bool = false, all: Bool = false) -> Order {
        Order(
            operation: .allocate,
            selection: .range(first: first, count: count),
            isDryRun: dry,
            isAllOrNothing: all
        )
    }

    private func holdings(_ fixture: RegistryFixture, _ caller: Caller) async throws -> Int {
        var query = HoldingsQuery(limit: 1_000)
        query.state = .assigned
        var count = 0
        repeat {
            guard case .done(let page, _) = await fixture.registry.numbers.list(query, caller: caller) else {
                throw Unexpected()
            }
            count += page.items.count
            query.after = page.next
        } while query.after != nil
        return count
    }

    @Test("A job allocates its range in parts, with a result per number, and a retry returns the same job")
    func range() async throws {
        let fixture = try await RegistryFixture()
        let taken = try #require(first.advanced(by: 1_500))
        let theirs = RegistryFixture.request("t", fixture.telnyxCaller)
        _ = await fixture.registry.numbers.allocate(taken, to: nil, changes: .none, theirs)
        let caller = fixture.verizonCaller
        let request = RegistryFixture.request("job", caller)
        var order = range(2_500)
        order.changes = try NumberChanges(["cnam": "ACME 100%", "notes": "two\nlines"])
        let job = try await fixture.registry.orders.submit(order, request)
        #expect(job.total == 2_500)
        let end = try await end(fixture, "job", caller)
        #expect(end.step == .done)
        #expect(end.counts.done == 2_499 && end.counts.rejected == 1)
        #expect(try await holdings(fixture, caller) == 2_499)
        let results = await fixture.registry.orders.results(of: end, from: 1_499, limit: 3)
        #expect(results.map(\.number) == (1_499..<1_502).compactMap { first.advanced(by: $0) })
        guard case .rejected(.taken(RegistryFixture.telnyx, _)) = results[1].outcome, case .done = results[2].outcome
        else { throw Unexpected() }
        let again = try await fixture.registry.orders.submit(order, request)
        #expect(again == end)
        await #expect(throws: OrderError.refused(.requestIDReused(.allocateNumber))) {
            try await fixture.registry.orders.submit(range(2_400), request)
        }
    }

    @Test("A dry run writes nothing, and an all-or-nothing job allocates nothing if one number is unavailable")
    func trials() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        let taken = try #require(first.advanced(by: 1_500))
        let theirs = RegistryFixture.request("t", fixture.telnyxCaller)
        _ = await fixture.registry.numbers.allocate(taken, to: nil, changes: .none, theirs)
        for (id, order) in [("dry", range(2_000, dry: true)), ("all", range(2_000, all: true))] {
            _ = try await fixture.registry.orders.submit(order, RegistryFixture.request(id, caller))
            let job = try await end(fixture, id, caller)
            #expect(job.step == .notDone)
            #expect(job.counts.possible == 1_999 && job.counts.rejected == 1 && job.counts.done == 0)
        }
        #expect(try await holdings(fixture, caller) == 0)
        _ = try await fixture.registry.orders.submit(range(1_200, all: true), RegistryFixture.request("fits", caller))
        let fits = try await end(fixture, "fits", caller)
        #expect(fits.step == .done && fits.counts.done == 1_200)
    }

    @Test("An all-or-nothing job releases allocations that its node's replica doesn't show yet")
    func undoingWhileBehind() async throws {
        let fixture = try await RegistryFixture()
        let (registers, caller, last) = (fixture.registers, fixture.verizonCaller, try #require(first.advanced(by: 2)))
        // Let the job check its numbers, and hold it before it allocates the first.
        registers.pause(RegisterKeys.key(last))
        _ = try await fixture.registry.orders.submit(range(3, all: true), RegistryFixture.request("job", caller))
        await registers.arrival(RegisterKeys.key(last))
        registers.pause(RegisterKeys.key(first))
        registers.resume(RegisterKeys.key(last))
        await registers.arrival(RegisterKeys.key(first))
        let theirs = RegistryFixture.request("t", fixture.telnyxCaller)
        _ = await fixture.registry.numbers.allocate(last, to: nil, changes: .none, theirs)
        registers.fallBehind()
        registers.resume(RegisterKeys.key(first))

        #expect(try await end(fixture, "job", caller).step == .undone)
        registers.catchUp()
        #expect(try await holdings(fixture, caller) == 0)
    }

    @Test("A job picks numbers one part at a time, and stops when none are left")
    func matching() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        let query = AvailableQuery(place: .block(RegistryFixture.block("1212220")), limit: 1)
        let order = Order(operation: .allocate, selection: .matching(query, count: 2_300))
        _ = try await fixture.registry.orders.submit(order, RegistryFixture.request("m", caller))
        let job = try await end(fixture, "m", caller)
        #expect(job.step == .done && job.counts.done == 2_300)
        let results = await fixture.registry.orders.results(of: job, from: 0, limit: 1_000)
        #expect(results.count == 1_000)
        #expect(try await holdings(fixture, caller) == 2_300)
        var narrow = query
        narrow.place = .block(RegistryFixture.block("1212221-4"))
        let more = Order(operation: .allocate, selection: .matching(narrow, count: 1_700))
        _ = try await fixture.registry.orders.submit(more, RegistryFixture.request("n", caller))
        let rest = try await end(fixture, "n", caller)
        #expect(rest.counts.done == 1_000 && rest.total == 1_000)
    }

    @Test("A stored job keeps all filters of its search")
    func combinedFilters() async throws {
        let fixture = try await RegistryFixture()
        let town = TestPlaces().places(named: "San Rafael", limit: 1)[0]
        let query = AvailableQuery(place: .all([.areaCode(415), .town(town)]), limit: 1)
        let order = Order(operation: .allocate, selection: .matching(query, count: 2))
        _ = try await fixture.registry.orders.submit(order, RegistryFixture.request("m", fixture.verizonCaller))
        let job = try await end(fixture, "m", fixture.verizonCaller)
        let results = await fixture.registry.orders.results(of: job, from: 0, limit: 10)
        #expect(results.map(\.number.digits) == ["14154540000", "14154540001"])
    }

    @Test("The node that is queried resumes an abandoned job, and allocates nothing twice")
    func goingOn() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        // The quorum is lost while the job runs, so the node that runs it gives up or waits.
        _ = try await fixture.registry.orders.submit(range(3_000), RegistryFixture.request("job", caller))
        fixture.registers.setQuorumReachable(false)
        try await Task.sleep(for: .milliseconds(20))
        fixture.registers.setQuorumReachable(true)
        fixture.clock.advance(days: 1)
        await fixture.registry.orders.resumeJobs()
        let job = try await end(fixture, "job", caller)
        #expect(job.step == .done && job.counts.done == 3_000)
        #expect(try await holdings(fixture, caller) == 3_000)
    }

    @Test("A canceled job stops and keeps its numbers, or releases them if it is all-or-nothing")
    func cancelled() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        let request = RegistryFixture.request("job", caller)
        _ = try await fixture.registry.orders.submit(range(20_000), request)
        guard case .done(let asked, _) = await fixture.registry.orders.cancel(request.id, caller: caller) else {
            throw Unexpected()
        }
        #expect(asked.isCancelled)
        let job = try await end(fixture, "job", caller)
        #expect(job.step == .cancelled)
        #expect(job.position < 20_000)
        #expect(try await holdings(fixture, caller) == job.counts.done)
        guard case .rejected(.notFound) = await fixture.registry.orders.cancel(request.id, caller: fixture.telnyxCaller)
        else { throw Unexpected() }
    }

    @Test("Other carriers cannot access a carrier's job")
    func access() async throws {
        let fixture = try await RegistryFixture()
        let request = RegistryFixture.request("job", fixture.verizonCaller)
        _ = try await fixture.registry.orders.submit(range(10), request)
        guard case .rejected(.notFound) = await fixture.registry.orders.job(request.id, caller: fixture.telnyxCaller)
        else {
            throw Unexpected()
        }
        var other = range(10)
        other.ocn = RegistryFixture.telnyx
        await #expect(throws: OrderError.self) {
            try await fixture.registry.orders.submit(other, RegistryFixture.request("theirs", fixture.verizonCaller))
        }
    }
}
