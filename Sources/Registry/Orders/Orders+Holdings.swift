import Wire
import Numbering
import Paxos
import Replication

/// Jobs on held numbers that are selected by filters.
extension Orders {
    /// Returns the numbers in one part of a job. The list of numbers is stored only once, so the list stays the same
    /// even if the numbers' records change or another node continues the job. Unless the job `isNew`, a number must also
    /// have matched when the job was placed.
    ///
    /// - Throws: An error if too few nodes are reachable.
    func listedPart(
        _ part: Int,
        of job: OrderJob,
        _ query: HoldingsQuery,
        isNew: Bool = false
    ) async throws(OrderError) -> [TelephoneNumber] {
        if let written = try await writtenPart(part, of: job) { return written }
        var query = job.resolved(query)
        let findsFreed = job.operation == .reclaim && query.state == nil
        query.release?.findsFreed = findsFreed
        if query.ocn == nil, let release = query.release {
            query.release?.formerCarrier = await carrier(of: release, job.caller)
        }
        if query.custom != nil || query.release != nil,
            let refusal = await numbers.refusalOfSearch(&query, caller: job.caller)
        {
            throw .refused(refusal)
        }
        if part > 0 {
            guard let last = try await writtenPart(part - 1, of: job)?.last else { throw .unavailable }
            query.after = HoldingsCursor(number: last)
        }
        // The filters are applied to the local replica. Each command checks again whose number it is.
        var found: [TelephoneNumber] = []
        while found.count < OrderJob.partSize {
            query.limit = OrderJob.partSize - found.count
            let answer = await numbers.list(query, caller: job.caller)
            guard case .done(let page, _) = answer else { throw answer.refusal.map(OrderError.refused) ?? .unavailable }
            for record in page.items.map(\.record) {
                if !isNew, try await !matched(record, query, at: job.createdAt) { continue }
                found.append(record.number)
            }
            guard let next = page.next else { break }
            query.after = next
        }
        // The job already records the request, so the plan needs no digest.
        let content = OrderPlan(digest: 0, numbers: found).content
        let change = Change(remembered: nil) { base in base == nil ? content : nil }
        let key = OrderPlan.key(job.request, part: part + 1)
        switch await records.registers.propose(key, change, timeout: records.limits.commandTimeout) {
        // If another node wrote the plan first, use the numbers in that node's plan.
        case .chosen(let accepted), .unchanged(.some(let accepted)): return try Self.numbers(accepted)
        case .unchanged(nil), .unknown, .refused: throw .unavailable
        }
    }

    private func matched(_ record: NumberRecord, _ query: HoldingsQuery, at time: Timestamp) async throws(OrderError)
        -> Bool
    {
        guard record.updatedAt > time else { return true }
        switch await numbers.standing(at: time, of: RegisterKeys.key(record.number)) {
        case .done(let past, _):
            return past.record.gusi == record.gusi && query.admits(past.record, at: time)
                && (!query.lacksRoute || numbers.routes.lacksRoute(past.record))
        case .rejected: return false
        case .unknown, .unavailable, .unreadable: throw .unavailable
        }
    }

    /// Returns the numbers in one part of a job from a quorum read, or `nil` if they have not been stored yet.
    ///
    /// - Throws: An error if too few nodes are reachable.
    func writtenPart(_ part: Int, of job: OrderJob) async throws(OrderError) -> [TelephoneNumber]? {
        let key = OrderPlan.key(job.request, part: part + 1)
        switch await records.registers.read(key, timeout: records.limits.commandTimeout) {
        case .chosen(let accepted), .unchanged(.some(let accepted)): return try Self.numbers(accepted)
        case .unchanged(nil): return nil
        case .unknown, .refused: throw .unavailable
        }
    }

    private static func numbers(_ accepted: Accepted) throws(OrderError) -> [TelephoneNumber] {
        guard let plan = OrderPlan(content: accepted.version.content) else { throw .unavailable }
        return plan.numbers
    }
}
