import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Orders as jobs", .timeLimit(.minutes(Hang.minutes)))
struct JobTests {
    private let first = RegistryFixture.number("+12122200000")

    private func range(_ count: Int, dry: Bool = false, all: Bool = false) -> JobSpec {
        JobSpec(
            operation: .allocate,
            selection: .range(first: first, count: count),
            isDryRun: dry,
            isAllOrNothing: all
        )
    }

    /// Submits a job with the ID "job", and returns when it is paused at the allocation of its first number.
    private func submitPaused(count: Int, all: Bool, _ fixture: RegistryFixture) async throws {
        let (registers, request) = (fixture.registers, RegistryFixture.request("job", fixture.verizonCaller))
        let firstKey = RegisterKeys.key(first)
        let lastKey = RegisterKeys.key(try #require(first.advanced(by: count - 1)))
        // An all-or-nothing job checks every number first, and a pause would hold that check too.
        registers.pause(all ? lastKey : firstKey)
        _ = try await fixture.registry.jobs.submit(range(count, all: all), request)
        if all {
            await registers.arrival(lastKey)
            registers.pause(firstKey)
            registers.resume(lastKey)
        }
        await registers.arrival(firstKey)
    }

    private func holdings(_ fixture: RegistryFixture, _ caller: Caller) async throws -> Int {
        var query = HoldingsQuery(limit: 1_000)
        query.state = .assigned
        var count = 0
        repeat {
            let page = try await fixture.registry.numbers.list(query, caller: caller)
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
        _ = try await fixture.registry.numbers.allocate(taken, to: nil, changes: .none, theirs)
        let caller = fixture.verizonCaller
        let request = RegistryFixture.request("job", caller)
        var order = range(2_500)
        order.changes = try NumberChanges(["cnam": "ACME 100%", "notes": "two\nlines"])
        let job = try await fixture.registry.jobs.submit(order, request)
        #expect(job.total == 2_500)
        let end = try await fixture.registry.endedJob("job", caller)
        #expect(end.step == .done)
        #expect(end.counts.done == 2_499 && end.counts.rejected == 1)
        #expect(try await holdings(fixture, caller) == 2_499)
        let results = await fixture.registry.jobs.results(of: end, from: 1_499, limit: 3)
        #expect(results.map(\.number) == (1_499..<1_502).compactMap { first.advanced(by: $0) })
        guard case .rejected(.taken(RegistryFixture.telnyx, _)) = results[1].outcome, case .done = results[2].outcome
        else { throw Unexpected() }
        let again = try await fixture.registry.jobs.submit(order, request)
        #expect(again == end)
        await #expect(throws: RequestFailure.rejected(.requestIDReused(.allocateNumber))) {
            try await fixture.registry.jobs.submit(range(2_400), request)
        }
    }

    @Test("A dry run writes nothing, and an all-or-nothing job allocates nothing if one number is unavailable")
    func trials() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        let taken = try #require(first.advanced(by: 1_500))
        let theirs = RegistryFixture.request("t", fixture.telnyxCaller)
        _ = try await fixture.registry.numbers.allocate(taken, to: nil, changes: .none, theirs)
        for (id, order) in [("dry", range(2_000, dry: true)), ("all", range(2_000, all: true))] {
            _ = try await fixture.registry.jobs.submit(order, RegistryFixture.request(id, caller))
            let job = try await fixture.registry.endedJob(id, caller)
            #expect(job.step == .notDone)
            #expect(job.counts.possible == 1_999 && job.counts.rejected == 1 && job.counts.done == 0)
        }
        #expect(try await holdings(fixture, caller) == 0)
        _ = try await fixture.registry.jobs.submit(range(1_200, all: true), RegistryFixture.request("fits", caller))
        let fits = try await fixture.registry.endedJob("fits", caller)
        #expect(fits.step == .done && fits.counts.done == 1_200)
    }

    @Test("An all-or-nothing job releases allocations that its node's replica doesn't show yet")
    func undoingWhileBehind() async throws {
        let fixture = try await RegistryFixture()
        let (registers, caller, last) = (fixture.registers, fixture.verizonCaller, try #require(first.advanced(by: 2)))
        try await submitPaused(count: 3, all: true, fixture)
        let theirs = RegistryFixture.request("t", fixture.telnyxCaller)
        _ = try await fixture.registry.numbers.allocate(last, to: nil, changes: .none, theirs)
        registers.fallBehind()
        registers.resume(RegisterKeys.key(first))

        #expect(try await fixture.registry.endedJob("job", caller).step == .undone)
        registers.catchUp()
        #expect(try await holdings(fixture, caller) == 0)
    }

    @Test("A job picks numbers one part at a time, and stops when none are left")
    func matching() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        let query = AvailableQuery(place: .block(RegistryFixture.block("1212220")), limit: 1)
        let order = JobSpec(operation: .allocate, selection: .matching(query, count: 2_300))
        _ = try await fixture.registry.jobs.submit(order, RegistryFixture.request("m", caller))
        let job = try await fixture.registry.endedJob("m", caller)
        #expect(job.step == .done && job.counts.done == 2_300)
        let results = await fixture.registry.jobs.results(of: job, from: 0, limit: 1_000)
        #expect(results.count == 1_000)
        #expect(try await holdings(fixture, caller) == 2_300)
        var narrow = query
        narrow.place = .block(RegistryFixture.block("1212221-4"))
        let more = JobSpec(operation: .allocate, selection: .matching(narrow, count: 1_700))
        _ = try await fixture.registry.jobs.submit(more, RegistryFixture.request("n", caller))
        let rest = try await fixture.registry.endedJob("n", caller)
        #expect(rest.counts.done == 1_000 && rest.total == 1_000)
    }

    @Test("A stored job keeps all filters of its search")
    func combinedFilters() async throws {
        let fixture = try await RegistryFixture()
        let town = TestPlaces().places(named: "San Rafael", limit: 1)[0]
        let query = AvailableQuery(place: .all([.areaCode(415), .town(town)]), limit: 1)
        let order = JobSpec(operation: .allocate, selection: .matching(query, count: 2))
        _ = try await fixture.registry.jobs.submit(order, RegistryFixture.request("m", fixture.verizonCaller))
        let job = try await fixture.registry.endedJob("m", fixture.verizonCaller)
        let results = await fixture.registry.jobs.results(of: job, from: 0, limit: 10)
        #expect(results.map(\.number.digits) == ["14154540000", "14154540001"])
    }

    @Test("The node that is queried resumes an abandoned job, and allocates nothing twice")
    func goingOn() async throws {
        let fixture = try await RegistryFixture()
        let caller = fixture.verizonCaller
        // Node 1 stops in the middle of the second part.
        let key = RegisterKeys.key(try #require(first.advanced(by: 1_500)))
        fixture.registers.pause(key)
        _ = try await fixture.registry.jobs.submit(range(3_000), RegistryFixture.request("job", caller))
        await fixture.registers.arrival(key)
        fixture.registers.admitNewChanges(of: key)
        fixture.clock.advance(days: 1)

        let peer = await fixture.peer(NodeID(2)).registry
        let abandoned = try await peer.job("job", caller)
        #expect(abandoned.node == 1 && abandoned.counts.done == 1_000)
        let job = try await peer.endedJob("job", caller)
        #expect(job.node == 2 && job.step == .done && job.counts.done == 3_000)

        // Node 1 comes back and completes its part, which must change nothing.
        fixture.registers.resume(key)
        #expect(try await fixture.registry.endedJob("job", caller) == job)
        let results = await peer.jobs.results(of: job, from: 1_000, limit: 1_000)
        let writtenOnce = results.count { if case .done(version: 1) = $0.outcome { true } else { false } }
        #expect(writtenOnce == 1_000)
        #expect(try await holdings(fixture, caller) == 3_000)
    }

    @Test("A part that is written after another node has canceled its all-or-nothing job is taken back")
    func latePart() async throws {
        let fixture = try await RegistryFixture()
        let (caller, key) = (fixture.verizonCaller, RegisterKeys.key(first))
        try await submitPaused(count: 3, all: true, fixture)
        fixture.registers.admitNewChanges(of: key)
        let peer = await fixture.peer(NodeID(2)).registry
        _ = try await peer.jobs.cancel(RegistryFixture.request("job", caller).id, caller: caller)
        fixture.clock.advance(seconds: 60)
        await peer.jobs.resumeJobs()
        #expect(try await peer.endedJob("job", caller).step == .cancelled)

        fixture.registers.resume(key)
        await fixture.registry.jobs.waitForJobs()
        #expect(try await holdings(fixture, caller) == 0)
    }

    @Test("A node that lost its quorum in the middle of a job resumes the job when the quorum returns")
    func noQuorum() async throws {
        let fixture = try await RegistryFixture()
        let (registers, caller) = (fixture.registers, fixture.verizonCaller)
        let key = RegisterKeys.key(try #require(first.advanced(by: 1)))
        registers.pause(key)
        _ = try await fixture.registry.jobs.submit(range(3), RegistryFixture.request("job", caller))
        await registers.arrival(key)
        registers.setQuorumReachable(false)
        registers.resume(key)
        await fixture.registry.jobs.waitForJobs()
        registers.setQuorumReachable(true)
        #expect(try await holdings(fixture, caller) == 1)

        await fixture.registry.jobs.resumeJobs()
        let job = try await fixture.registry.endedJob("job", caller)
        #expect(job.step == .done && job.counts.done == 3)
        #expect(try await holdings(fixture, caller) == 3)
    }

    @Test(
        "A canceled job stops and keeps its numbers, or releases them if it is all-or-nothing",
        arguments: [false, true]
    )
    func cancelled(isAllOrNothing: Bool) async throws {
        let fixture = try await RegistryFixture()
        let (registers, caller) = (fixture.registers, fixture.verizonCaller)
        let request = RegistryFixture.request("job", caller)
        try await submitPaused(count: 1_001, all: isAllOrNothing, fixture)
        let asked = try await fixture.registry.jobs.cancel(request.id, caller: caller)
        #expect(asked.isCancelled)
        registers.resume(RegisterKeys.key(first))
        // The job completes the part that it has begun.
        let job = try await fixture.registry.endedJob("job", caller)
        #expect(job.position == 1_000)
        if isAllOrNothing {
            #expect(job.step == .undone && job.counts.done == 0 && job.counts.released == 1_000)
        } else {
            #expect(job.step == .cancelled && job.counts.done == 1_000)
        }
        #expect(try await holdings(fixture, caller) == job.counts.done)
        #expect(
            await refusal { try await fixture.registry.jobs.cancel(request.id, caller: fixture.telnyxCaller) }
                == .notFound
        )
    }

    @Test("Other carriers cannot access a carrier's job")
    func access() async throws {
        let fixture = try await RegistryFixture()
        let request = RegistryFixture.request("job", fixture.verizonCaller)
        _ = try await fixture.registry.jobs.submit(range(10), request)
        #expect(
            await refusal { try await fixture.registry.jobs.job(request.id, caller: fixture.telnyxCaller) }
                == .notFound
        )
        var other = range(10)
        other.ocn = RegistryFixture.telnyx
        let theirs = RegistryFixture.request("theirs", fixture.verizonCaller)
        #expect(await refusal { try await fixture.registry.jobs.submit(other, theirs) } != nil)
    }
}
