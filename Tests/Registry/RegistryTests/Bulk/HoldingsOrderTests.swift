import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing
import Wire

@Suite("Bulk orders on held numbers", .timeLimit(.minutes(Hang.minutes)))
struct HoldingsOrderTests {
    private let first = RegistryFixture.number("+12122200000")

    /// Allocates the given count of numbers to a carrier. Every third one is mobile.
    private func fixture(_ count: Int) async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        let taken = JobSpec(operation: .allocate, selection: .range(first: first, count: count))
        _ = try await fixture.registry.jobs.place(taken, RegistryFixture.request("take", fixture.verizonCaller))
        var mobile = JobSpec(
            operation: .update,
            selection: .numbers(stride(from: 0, to: count, by: 3).compactMap { first.advanced(by: $0) })
        )
        mobile.changes = try NumberChanges(["type": "mobile", "cnam": "ACME MOBILE"])
        let request = RegistryFixture.request("mobile", fixture.verizonCaller)
        let report = try await fixture.registry.jobs.place(mobile, request)
        #expect(report.count { if case .done = $0 { true } else { false } } == (count + 2) / 3)
        return fixture
    }

    private func count(_ fixture: RegistryFixture, _ state: NumberState) async throws -> Int {
        var query = HoldingsQuery(limit: 1_000)
        query.state = state
        var count = 0
        repeat {
            let page = try await fixture.registry.numbers.list(query, caller: fixture.verizonCaller)
            count += page.items.count
            query.after = page.next
        } while query.after != nil
        return count
    }

    @Test("Each bulk operation has the same effect on each number as the single-number command")
    func operations() async throws {
        let fixture = try await fixture(3)
        let registry = fixture.registry
        let theirs = try #require(first.advanced(by: 10))
        _ = try await registry.numbers.allocate(
            theirs,
            to: nil,
            changes: .none,
            RegistryFixture.request("t", fixture.telnyxCaller)
        )
        let steps: [(JobSpec.Operation, (NumberRecord) -> Bool)] = [
            (.lock, { $0.locks == .carrierPort }), (.unlock, { $0.locks.isEmpty }),
            (.suspend, { $0.state == .suspended }), (.resume, { $0.state == .assigned }),
            (.release, { $0.state == .aging }),
        ]
        for (operation, isAsExpected) in steps {
            let order = JobSpec(operation: operation, selection: .numbers([first, theirs]))
            let request = RegistryFixture.request(operation.rawValue, fixture.verizonCaller)
            for _ in 0..<2 {
                let report = try await registry.jobs.place(order, request)
                guard case .done = report.results[0].outcome, case .rejected(.notHolder) = report.results[1].outcome
                else { throw Unexpected() }
            }
            guard case .held(let entry) = try await registry.numbers.show(first, caller: fixture.verizonCaller) else {
                throw Unexpected()
            }
            #expect(isAsExpected(entry.record), "\(operation)")
        }
    }

    @Test("All matching numbers are suspended, even though that makes them stop matching; others are unchanged")
    func filters() async throws {
        let fixture = try await fixture(4_000)
        var query = HoldingsQuery(limit: 1)
        query.state = .assigned
        query.type = .mobile
        query.text = SearchText("acme mob")
        var order = JobSpec(operation: .suspend, selection: .holdings(query))
        order.isDryRun = true
        let registry = fixture.registry
        let caller = fixture.verizonCaller
        _ = try await registry.jobs.submit(order, RegistryFixture.request("dry", caller))
        let dry = try await registry.endedJob("dry", caller)
        #expect(dry.step == .notDone && dry.total == 1_334 && dry.counts.possible == 1_334)
        #expect(try await count(fixture, .suspended) == 0)
        _ = try await registry.jobs.submit(dry.carriedOut, RegistryFixture.request("real", caller))
        let job = try await registry.endedJob("real", caller)
        #expect(job.step == .done && job.total == 1_334 && job.counts.done == 1_334)
        #expect(try await count(fixture, .suspended) == 1_334)
        let results = await registry.jobs.results(of: job, from: 999, limit: 3)
        #expect(results.map(\.number) == [999, 1_000, 1_001].compactMap { first.advanced(by: 3 * $0) })
        #expect(results.allSatisfy { if case .done = $0.outcome { true } else { false } })
        // A retry returns the same order.
        #expect(try await registry.jobs.submit(dry.carriedOut, RegistryFixture.request("real", caller)) == job)
        // Nothing matches any more.
        _ = try await registry.jobs.submit(dry.carriedOut, RegistryFixture.request("again", caller))
        let again = try await registry.endedJob("again", caller)
        #expect(again.step == .done && again.total == 0)
    }

    @Test("Another node resumes an order whose node is down, with the same numbers")
    func goingOn() async throws {
        let fixture = try await fixture(4_000)
        let caller = fixture.verizonCaller
        var query = HoldingsQuery(limit: 1)
        query.state = .assigned
        let order = JobSpec(operation: .suspend, selection: .holdings(query))
        // Node 1 stops in the middle of the second part. The numbers that it has suspended no longer match the query.
        let key = RegisterKeys.key(try #require(first.advanced(by: 1_500)))
        fixture.registers.pause(key)
        defer { fixture.registers.resume(key) }
        _ = try await fixture.registry.jobs.submit(order, RegistryFixture.request("job", caller))
        await fixture.registers.arrival(key)
        fixture.registers.admitNewChanges(of: key)

        let peer = await fixture.peer(NodeID(2)).registry
        await peer.jobs.resumeJobs()
        let stopped = try await peer.job("job", caller)
        #expect(stopped.node == 1 && stopped.counts.done == 1_000, "node 1 has not been silent for long enough")
        fixture.clock.advance(days: 1)
        await peer.jobs.resumeJobs()
        let job = try await peer.endedJob("job", caller)
        #expect(job.node == 2)
        #expect(job.step == .done && job.total == 4_000 && job.counts.done == 4_000)
        #expect(try await count(fixture, .suspended) == 4_000)
    }

    @Test("Incompatible options are rejected before any work is done")
    func flaws() async throws {
        let fixture = try await fixture(1)
        let free = AvailableQuery(place: .everywhere, limit: 1)
        let held = HoldingsQuery(limit: 1)
        var named = JobSpec(operation: .suspend, selection: .numbers([first]))
        named.changes = try NumberChanges(["cnam": "X"])
        var locking = JobSpec(operation: .suspend, selection: .numbers([first]))
        locking.locks = .carrierPort
        let orders: [(JobSpec, String)] = [
            (JobSpec(operation: .suspend, selection: .matching(free, count: 1)), "matching"),
            (JobSpec(operation: .allocate, selection: .holdings(held)), "where"),
            (JobSpec(operation: .update, selection: .numbers([first])), "fields"), (named, "fields"),
            (locking, "locks"),
        ]
        for (order, field) in orders {
            for isJob in [false, true] {
                let request = RegistryFixture.request("x", fixture.verizonCaller)
                let error = await #expect(throws: RequestFailure.self) {
                    if isJob {
                        _ = try await fixture.registry.jobs.submit(order, request)
                    } else {
                        _ = try await fixture.registry.jobs.place(order, request)
                    }
                }
                guard case .rejected(.field(let reason)) = error else { throw Unexpected() }
                #expect(reason.field == field)
            }
        }
        var others = held
        others.ocn = RegistryFixture.telnyx
        let order = JobSpec(operation: .release, selection: .holdings(others))
        let request = RegistryFixture.request("o", fixture.verizonCaller)
        #expect(await refusal { try await fixture.registry.jobs.submit(order, request) } != nil)
    }
}
