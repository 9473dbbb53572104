import HTTPTypes
import Numbering
import Registry
import RegistryHTTP
import RegistryTestSupport
import Testing

@Suite("The console's orders take turns", .inEachCountry)
struct OrderQueueTests {
    @Test("A large order and a job's preview need their carrier's turn, and a small order doesn't")
    func turns() async throws {
        let turns = RequestQueue(limit: 1_000, waitingLimit: 2, timeout: .zero)
        let web = try await WebFixture(orderQueue: turns)
        let (jobs, caller) = (web.core.registry.jobs, web.core.verizonCaller)
        let range = JobSpec.Selection.range(first: RegistryFixture.number("\(home)2122201000"), count: 257)
        _ = try await jobs.place(
            JobSpec(operation: .allocate, selection: range),
            RegistryFixture.request("all", caller)
        )
        var preview = JobSpec(operation: .lock, selection: range)
        preview.isDryRun = true
        _ = try await jobs.submit(preview, RegistryFixture.request("preview", caller))
        await jobs.waitForJobs()
        func lock(_ count: Int) async throws -> Int {
            let list = (1_000..<1_000 + count).map { "\(home)212220\($0)" }.joined(separator: "\n")
            return try await web.post("/numbers/actions", as: .carrier, ["csv": list, "operation": "lock"]).status
        }

        #expect(await turns.take(for: caller, weight: 500))
        #expect(try await lock(257) == 503)
        #expect(try await web.ask(.get, "/orders/preview", as: .carrier).status == 503)
        #expect(try await lock(2) == 200)
        turns.end(for: caller, weight: 500)
        #expect(try await lock(257) == 200)
        #expect(turns.counts == (0, 0))
    }
}
