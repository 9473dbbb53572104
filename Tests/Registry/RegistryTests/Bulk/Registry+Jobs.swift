import Numbering
import Registry
import RegistryTestSupport

extension Registry {
    /// Returns a job's progress.
    func job(_ id: String, _ caller: Caller) async throws -> BulkJob {
        let request = RegistryFixture.request(id, caller)
        return try await jobs.job(request.id, caller: caller)
    }

    /// Waits for the jobs that this node is running, and returns a job that must have ended by then.
    func endedJob(_ id: String, _ caller: Caller) async throws -> BulkJob {
        await jobs.waitForJobs()
        let found = try await job(id, caller)
        guard found.step.isEnd else { throw Unexpected() }
        return found
    }
}
