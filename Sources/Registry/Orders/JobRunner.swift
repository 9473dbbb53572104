import Numbering
import Paxos
import Replication

/// Runs one bulk order job, part by part, until the job ends or another node takes it over.
struct JobRunner {
    let orders: Orders
    let key: RegisterKey
    private var records: Records { orders.records }

    /// The number of times to try to save a part's counts. Repeating the part instead would not count the numbers that a
    /// rollback has already released.
    private static let attempts = 30
    private static let unfinishedPart = Setback.temporary("some numbers could not be changed yet")

    func run() async throws {
        // The local replica may have missed the heartbeats of another node.
        guard var job = try await load(), let due = job.due, Turns(records).turn(for: due) != nil else { return }
        while !job.step.isEnd {
            try Task.checkCancellation()
            guard let saved = try await save(try await advanced(job), after: job) else { return }
            job = saved
        }
    }

    private func load() async throws -> OrderJob? {
        switch await records.registers.read(key, timeout: records.limits.commandTimeout) {
        case .chosen(let accepted), .unchanged(.some(let accepted)): return OrderJob(content: accepted.version.content)
        case .unchanged(nil): return nil
        case .refused, .unknown: throw Setback.temporary("the job could not be read")
        }
    }

    /// Saves the job's progress, preserving any cancellation requested in the meantime.
    ///
    /// - Returns: The current job, or `nil` if another node has taken the job over.
    private func save(_ job: OrderJob, after before: OrderJob) async throws -> OrderJob? {
        let change = Change(remembered: nil) { base in
            guard let base, let current = OrderJob(content: base.content), current.isAt(before) else { return nil }
            var next = job
            next.isCancelled = current.isCancelled
            return next.content
        }
        for _ in 0..<Self.attempts {
            switch await records.registers.propose(key, change, timeout: records.limits.commandTimeout) {
            case .chosen(let accepted):
                return OrderJob(content: accepted.version.content)
            case .unchanged(let accepted):
                // An earlier attempt with an unknown outcome may have written this same change.
                guard let accepted, let current = OrderJob(content: accepted.version.content), current.isAt(job)
                else { return nil }
                return current
            case .refused(.stopping): throw Setback.stopping
            case .refused, .unknown: try await Task.sleep(for: .seconds(1))
            }
        }
        throw Setback.temporary("the job's progress could not be saved")
    }

    // MARK: - Parts

    /// Processes the job's next part and returns the updated job.
    private func advanced(_ job: OrderJob) async throws -> OrderJob {
        var next = job
        next.node = records.node
        if job.isCancelled, job.step != .undoing {
            // The job was still listing its numbers, so no number has been changed yet.
            if job.step == .listing { (next.position, next.total) = (0, 0) }
            turn(&next, to: job.isUndone && job.step == .working && job.position > 0 ? .undoing : .cancelled)
            next.updatedAt = records.now
            return next
        }
        if case .holdings(let query) = job.selection, job.step == .listing { return try await listed(job, query) }
        guard job.position < job.total else {
            finishStep(&next)
            next.updatedAt = records.now
            return next
        }
        guard let results = await results(of: job) else { throw Self.unfinishedPart }
        for result in results {
            switch result.outcome {
            case .unknown, .unavailable: throw Self.unfinishedPart
            case .done, .rejected, .released, .skipped: break
            }
        }
        take(results, &next)
        next.updatedAt = records.now
        return next
    }

    /// Stores the next batch of numbers that match the job's query and returns the updated job.
    private func listed(_ job: OrderJob, _ query: HoldingsQuery) async throws -> OrderJob {
        guard let numbers = try? await orders.listedPart(job.position / OrderJob.partSize, of: job, query) else {
            throw Setback.temporary("the job's numbers could not be listed yet")
        }
        var next = job
        next.node = records.node
        next.position += numbers.count
        if numbers.count < OrderJob.partSize || next.position >= job.total {
            next.total = next.position
            turn(&next, to: OrderJob.firstStep(job.isDryRun || job.isAllOrNothing))
        }
        next.updatedAt = records.now
        return next
    }

    private func results(of job: OrderJob) async -> [OrderReport.Result]? {
        let generation = records.inFlight.enter()
        defer { records.inFlight.leave(generation) }
        let count = min(OrderJob.partSize, job.total - job.position)
        let part = job.position / OrderJob.partSize
        switch (job.selection, job.step) {
        case (.matching(let query), .working):
            var order = job.order(.matching(query, count: count))
            order.isAllOrNothing = false
            return try? await orders.orderMatching(order, query, count: count, job.request, part: part + 1).results
        case (.matching(let query), .checking):
            // The numbers are not known until they are picked, so check the whole order at once.
            let query = AvailableQuery(place: query.place, pattern: query.pattern, ocn: holder(job), limit: job.total)
            let found = await orders.pick(query, count: job.total, besides: [])
            return found.map { .init(number: $0, outcome: .done(version: 0)) }
        case (.matching, .undoing):
            do {
                let planned = try await orders.writtenPart(part, of: job)
                return await undone(job, planned ?? [])
            } catch {
                return nil
            }
        case (.range, .undoing):
            return await undone(job, job.numbers(from: job.position, count: count))
        case (.range, .checking), (.range, .working), (.holdings, .checking), (.holdings, .working):
            guard let numbers = await givenNumbers(of: job, part: part, count: count) else { return nil }
            let order = job.order(.numbers([]))
            await orders.inform(about: order, numbers, job.request)
            do throws(OrderError) {
                let items = try await orders.items(order, numbers, job.request)
                return job.step == .checking ? await orders.dryRun(of: items) : await orders.decide(items)
            } catch {
                // A refusal ends the job permanently, for example if the customer was removed after the job began.
                guard case .refused(let refusal) = error else { return nil }
                return numbers.map { .init(number: $0, outcome: .rejected(refusal)) }
            }
        // Only allocations are undone.
        case (.holdings, .undoing), (_, .listing), (_, .done), (_, .notDone), (_, .undone), (_, .cancelled):
            return nil
        }
    }

    /// Returns the numbers in one part of the job, or `nil` if this node cannot get the numbers right now.
    private func givenNumbers(of job: OrderJob, part: Int, count: Int) async -> [TelephoneNumber]? {
        guard case .holdings = job.selection else { return job.numbers(from: job.position, count: count) }
        return try? await orders.writtenPart(part, of: job)
    }

    private func holder(_ job: OrderJob) -> OCN? { job.ocn ?? job.caller.ocn }

    /// Releases the numbers that the job allocated and leaves the job's other numbers unchanged.
    private func undone(_ job: OrderJob, _ numbers: [TelephoneNumber]) async -> [OrderReport.Result]? {
        guard let items = try? await orders.items(job.order(.numbers([])), numbers, job.request) else { return nil }
        // Ask a quorum, because this node may have taken over the job before it received the job's allocations.
        var taken: [Orders.Item] = []
        for (item, answer) in zip(items, await records.dryRun(items.map(\.command))) {
            switch answer {
            case .done(_, isReplay: true): taken.append(item)
            case .done, .rejected, .unreadable: break
            case .unknown, .unavailable: return nil
            }
        }
        let results = taken.map { OrderReport.Result(number: $0.number, outcome: .done(version: 0)) }
        return await orders.undone(results, job.request)
    }

    private func take(_ results: [OrderReport.Result], _ job: inout OrderJob) {
        let isTrial = job.step == .checking
        let wanted = min(OrderJob.partSize, job.total - job.position)
        if job.step != .undoing {
            for result in results { job.counts.add(result.outcome, isDryRun: isTrial) }
        } else {
            let released = results.count { if case .released = $0.outcome { true } else { false } }
            job.counts.released += released
            job.counts.done -= released
        }
        switch (job.selection, job.step) {
        case (.matching, .checking):
            job.counts.rejected = job.total - results.count
            job.position = job.total
        case (.matching, .working):
            job.position += wanted
            let hits = results.count { !$0.outcome.isRejected }
            // No more numbers match the query.
            if hits < wanted { job.total = job.position - wanted + hits }
        default:
            job.position += wanted
        }
        let isShort = job.step == .working && job.counts.done < min(job.position, job.total)
        let isExhausted = job.position > job.total
        if isExhausted { job.position = job.total }
        if job.isUndone, isShort || (isExhausted && job.step == .working) { turn(&job, to: .undoing) }
    }

    private func finishStep(_ job: inout OrderJob) {
        switch job.step {
        case .checking where job.isDryRun || job.counts.rejected > 0: turn(&job, to: .notDone)
        case .checking:
            job.counts = OrderJob.Counts()
            turn(&job, to: .working)
        case .working: turn(&job, to: .done)
        case .undoing: turn(&job, to: .undone)
        case .listing, .done, .notDone, .undone, .cancelled: break
        }
    }

    /// Moves a job to another step. A step that iterates over the numbers starts at the first number.
    private func turn(_ job: inout OrderJob, to step: OrderJob.Step) {
        if step == .undoing { job.total = job.position }
        job.step = step
        if !step.isEnd { job.position = 0 }
    }
}
