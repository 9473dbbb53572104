import Wire
import Numbering
import Paxos
import Replication

/// Jobs on held numbers that are selected by filters.
extension Jobs {
    /// Returns the numbers in one part of a job. The list of numbers is stored only once, so the list stays the same
    /// even if the numbers' records change or another node continues the job. Unless the job `isNew`, a number must also
    /// have matched when the job was placed.
    ///
    /// - Throws: An error if too few nodes are reachable.
    func listedPart(
        _ part: Int,
        of job: BulkJob,
        _ query: HoldingsQuery,
        isNew: Bool = false
    ) async throws(RequestFailure) -> [TelephoneNumber] {
        if let written = try await writtenPart(part, of: job) { return written }
        var query = job.resolved(query)
        let findsFreed = job.operation == .reclaim && query.state == nil
        query.release?.findsFreed = findsFreed
        if query.ocn == nil, let release = query.release {
            query.release?.formerCarrier = await carrier(of: release, job.caller)
        }
        if query.custom != nil || query.release != nil {
            try refuse(await numbers.refusalOfSearch(&query, caller: job.caller))
        }
        if part > 0 {
            guard let last = try await writtenPart(part - 1, of: job)?.last else { throw .unavailable(.noQuorum) }
            query.after = HoldingsCursor(number: last)
        }
        // The filters are applied to the local replica. Each command checks again whose number it is.
        var found: [TelephoneNumber] = []
        while found.count < BulkJob.partSize {
            query.limit = BulkJob.partSize - found.count
            let answer = await Answer.of { try await numbers.list(query, caller: job.caller) }
            try refuse(answer.refusal)
            guard let page = answer.value else { throw .unavailable(.noQuorum) }
            for record in page.items.map(\.record) {
                if !isNew, try await !matched(record, query, at: job.createdAt) { continue }
                found.append(record.number)
            }
            guard let next = page.next else { break }
            query.after = next
        }
        // The job already records the request, so the plan needs no digest.
        let content = JobPlan(digest: 0, numbers: found).content
        let key = JobPlan.key(job.request, part: part + 1)
        // If another node wrote the plan first, use the numbers in that node's plan.
        guard let version = try? await records.writeOnce(key, content) else { throw .unavailable(.noQuorum) }
        return try Self.numbers(version)
    }

    private func matched(_ record: NumberRecord, _ query: HoldingsQuery, at time: Timestamp)
        async throws(RequestFailure) -> Bool
    {
        guard record.updatedAt > time else { return true }
        do throws(RequestFailure) {
            let past = try await numbers.standing(at: time, of: RegisterKeys.key(record.number)).record
            return past.gusi == record.gusi && query.admits(past, at: time)
                && (!query.lacksRoute || numbers.routes.lacksRoute(past))
        } catch {
            guard case .rejected = error else { throw .unavailable(.noQuorum) }
            return false
        }
    }

    /// Returns the numbers in one part of a job from a quorum read, or `nil` if they have not been stored yet.
    ///
    /// - Throws: An error if too few nodes are reachable.
    func writtenPart(_ part: Int, of job: BulkJob) async throws(RequestFailure) -> [TelephoneNumber]? {
        let key = JobPlan.key(job.request, part: part + 1)
        let outcome = await records.registers.read(key, timeout: records.limits.commandTimeout)
        guard let version = try outcome.agreedVersion() else { return nil }
        return try Self.numbers(version)
    }

    private static func numbers(_ version: Version) throws(RequestFailure) -> [TelephoneNumber] {
        guard let plan = JobPlan(content: version.content) else { throw .unavailable(.noQuorum) }
        return plan.numbers
    }
}
