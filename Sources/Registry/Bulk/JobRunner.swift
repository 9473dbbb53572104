import Algorithms
import Numbering
import Paxos
import Replication

/// Runs one background job, part by part, until the job ends or another node takes it over.
struct JobRunner {
    let jobs: Jobs
    let key: RegisterKey
    private var records: Records { jobs.records }

    /// The number of times to try to save a part's counts. Repeating the part instead would not count the numbers that a
    /// rollback has already released.
    private static let attempts = 30

    func run() async throws {
        // The local replica may have missed the heartbeats of another node.
        guard var job = try await load(), let due = jobs.due(job), Turns(records).turn(for: due) != nil else {
            return
        }
        while !job.step.isEnd {
            try Task.checkCancellation()
            let saved: BulkJob?
            do {
                let next = try await advanced(job)
                // If sealing has started meanwhile, a node with the key repeats the part.
                saved = jobs.mayRun(next) ? try await save(next, after: job) : nil
            } catch {
                try? await undoLatePart(of: job)
                throw error
            }
            guard let saved else { return try await leave(job) }
            job = saved
        }
    }

    /// Leaves a job to the node that has taken it over. Nothing comes back to a job that has ended, so this keeps trying.
    private func leave(_ job: BulkJob) async throws {
        for _ in 1..<Self.attempts {
            if (try? await undoLatePart(of: job)) != nil { return }
            try await Task.sleep(for: .seconds(1))
        }
        try await undoLatePart(of: job)
    }

    /// While a part waited in this node's queue, another node may have taken the job over and rolled it back.
    private func undoLatePart(of job: BulkJob) async throws {
        guard job.isUndone, job.step == .working, let current = try await load() else { return }
        let isCanceling = current.isCancelled && current.step == .working && current.position < current.total
        if isCanceling || [.undoing, .undone, .cancelled].contains(current.step) { try await undoUnsavedPart(of: job) }
    }

    private func load() async throws -> BulkJob? {
        switch await records.registers.read(key, timeout: records.limits.commandTimeout) {
        case .chosen(let accepted), .unchanged(.some(let accepted)): return BulkJob(content: accepted.version.content)
        case .unchanged(nil): return nil
        case .refused, .unknown: throw Setback.temporary("the job could not be read")
        }
    }

    /// Saves the job's progress, preserving any cancellation requested in the meantime.
    ///
    /// - Returns: The current job, or `nil` if another node has taken the job over.
    private func save(_ job: BulkJob, after before: BulkJob) async throws -> BulkJob? {
        let change: @Sendable (Version?) -> [UInt8]? = { base in
            guard let base, let current = BulkJob(content: base.content), current.isAt(before) else { return nil }
            var next = job
            (next.isCancelled, next.problem) = (job.isCancelled || current.isCancelled, job.problem ?? current.problem)
            return next.content
        }
        for _ in 0..<Self.attempts {
            do throws(RequestFailure) {
                let (version, isWritten) = try await records.update(key, change)
                guard let version, let current = BulkJob(content: version.content) else { return nil }
                // An earlier attempt with an unknown outcome may have written this same change.
                return isWritten || current.isAt(job) ? current : nil
            } catch {
                if error == .unavailable(.stopping) { throw Setback.stopping }
                try await Task.sleep(for: .seconds(1))
            }
        }
        throw Setback.temporary("the job's progress could not be saved")
    }

    // MARK: - Parts

    /// Processes the job's next part and returns the updated job.
    private func advanced(_ job: BulkJob) async throws -> BulkJob {
        var next = job
        if job.step != .undoing, !job.isCancelled, try await !authorize(&next) {
            next.problem = "The account or API key that placed the job no longer has the right to it."
        }
        do throws(RequestFailure) {
            if job.step == .undoing || !job.isCancelled && next.problem == nil { try await advance(&next) }
        } catch {
            guard let refusal = error.refusal else {
                throw Setback.temporary("some numbers could not be changed yet")
            }
            // Trying again would let the job act much later, when its words may mean something else.
            let reason =
                if case .field(let error) = refusal { "its \(error.field) \(error.rule)" } else { refusal.code }
            next.problem = "The job was refused: \(reason)."
        }
        if job.step != .undoing, job.isCancelled || next.problem != nil {
            next.isCancelled = true
            // No number has been changed yet.
            if job.step == .listing { next.total = 0 }
            if job.step != .working { next.position = 0 } else if job.isUndone { try await undoUnsavedPart(of: job) }
            turn(&next, to: job.isUndone && next.position > 0 ? .undoing : .cancelled)
        }
        (next.caller, next.node, next.updatedAt) = (job.caller, records.node, records.now)
        return next
    }

    /// An interrupted attempt may have allocated some numbers of the next part.
    private func undoUnsavedPart(of job: BulkJob) async throws {
        var undoing = job
        undoing.step = .undoing
        guard (try? await results(of: &undoing))?.contains(where: \.outcome.isTemporary) == false else {
            throw Setback.temporary("some numbers could not be taken back yet")
        }
    }

    /// Gives the job its author's present boundary, and returns whether the author could still place it.
    private func authorize(_ job: inout BulkJob) async throws -> Bool {
        guard let present = await records.present(job.caller) else { return false }
        guard let author = await records.withConfirmedBoundary(present) else {
            throw Setback.temporary("the rights of the job's author could not be confirmed")
        }
        if let boundary = author.boundary {
            job.caller.boundary = boundary
            job.caller.credential.company = author.credential.company
        }
        return author.principal == job.caller.principal && jobs.denial(of: job.carriedOut, to: author) == nil
    }

    private func advance(_ job: inout BulkJob) async throws(RequestFailure) {
        if case .holdings(let query) = job.selection, job.step == .listing {
            let count = try await jobs.listedPart(job.position / BulkJob.partSize, of: job, query).count
            job.position += count
            if job.position == 0, query.release != nil {
                throw .rejected(.notYet("releasedBy", "names no release whose numbers are still aging"))
            }
            guard count < BulkJob.partSize || job.position >= job.total else { return }
            job.total = job.position
            return turn(&job, to: BulkJob.firstStep(job.isDryRun || job.isAllOrNothing))
        }
        guard job.position < job.total else {
            if case .job(let id) = job.selection, try await jobs.undoCustomers(of: &job, undoing: id) { return }
            return finishStep(&job)
        }
        if case .matching(let query) = job.selection, job.step == .checking { return try await check(query, of: &job) }

        let results = try await results(of: &job)
        guard !results.contains(where: \.outcome.isTemporary) else { throw .unavailable(.noQuorum) }
        try await jobs.store(results, of: job)
        if job.isDryRun { job.changedCarriers.formUnion(jobs.carriers(changedIn: results, by: job.caller)) }
        job.partlyRestored += jobs.partlyRestored(by: job.carriedOut, results)
        take(results, &job)
    }

    /// The numbers are not known until they are picked, so the whole job is checked at once, in the local replica.
    private func check(_ search: AvailableQuery, of job: inout BulkJob) async throws(RequestFailure) {
        let query = AvailableQuery(
            place: search.place,
            pattern: search.pattern,
            ocn: job.ocn ?? job.caller.ocn,
            limit: job.total
        )
        for part in await jobs.pick(query, count: job.total, besides: []).chunks(ofCount: BulkJob.partSize) {
            let items = try await jobs.deciding(job.spec(.numbers([])), Array(part), job.request) {
                await jobs.counted($0, inTrialAfter: job.quota)
            }
            guard !items.contains(where: \.isUnavailable) else { throw .unavailable(.noQuorum) }
            job.quota += items.count(where: \.usesQuota)
            job.counts.possible += items.count { item in
                guard item.refusal == nil else { return false }
                // The picked numbers are free, so what refuses a number without a record would refuse them too.
                return if case .refuse = item.command.decide(nil, 0) { false } else { true }
            }
        }
        (job.counts.rejected, job.position) = (job.total - job.counts.possible, job.total)
    }

    private func results(of job: inout BulkJob) async throws(RequestFailure) -> [JobReport.Result] {
        let count = min(BulkJob.partSize, job.total - job.position)
        let (part, spec) = (job.position / BulkJob.partSize, job.spec(.numbers([])))
        let numbers: [TelephoneNumber]
        switch job.selection {
        case .matching(let query) where job.step == .working:
            return try await jobs.allocateMatching(spec, query, count: count, job.request, part: part + 1).results
        case .matching, .holdings: numbers = try await jobs.writtenPart(part, of: job) ?? []
        case .range: numbers = job.numbers(from: job.position, count: count)
        case .job(let id): numbers = try await jobs.nextNumbers(of: &job, undoing: id)
        }
        if job.step == .undoing {
            let outcomes = await jobs.rollBack(numbers, of: spec, notBefore: .epoch, job.request)
            return numbers.compactMap { number in outcomes[number].map { .init(number: number, outcome: $0) } }
        }

        // A lock takes its watch when its command is built. The watch collects nothing until it observes.
        let watch = RouteWatch(isCounting: job.countsRoutes)
        return try await RouteWatch.$current.binding(watch) { () async throws(RequestFailure) in
            try await decide(numbers, of: spec, in: &job, watch)
        }
    }

    private func decide(_ numbers: [TelephoneNumber], of spec: JobSpec, in job: inout BulkJob, _ watch: RouteWatch)
        async throws(RequestFailure) -> [JobReport.Result]
    {
        try await jobs.deciding(spec, numbers, job.request) { listed in
            var items = listed
            if case .holdings(let query) = job.selection {
                for index in items.indices {
                    items[index].require(query.ocn, job.resolved(query).customer, at: records.now)
                }
            }
            let isTrial = job.step == .checking
            let results = await watch.observing {
                isTrial ? await jobs.dryRun(of: items, spent: job.quota) : await jobs.decide(items)
            }
            if isTrial == job.isDryRun {
                job.routes.add(watch.impact)
                for warning in watch.warnings { job.warned[warning.kind, default: 0] += warning.count }
            }
            if isTrial { job.quota += items.count(where: \.usesQuota) }
            return results
        }
    }

    private func take(_ results: [JobReport.Result], _ job: inout BulkJob) {
        let isTrial = job.step == .checking
        let wanted = min(BulkJob.partSize, job.total - job.position)
        if job.step != .undoing {
            for result in results { job.counts.add(result.outcome, isDryRun: isTrial) }
        } else {
            let released = results.count { if case .released = $0.outcome { true } else { false } }
            job.counts.released += released
            job.counts.done -= released
        }
        job.position += wanted
        if case .matching = job.selection, job.step == .working {
            let hits = results.count { !$0.outcome.isRejected }
            // No more numbers match the query.
            if hits < wanted { job.total = job.position - wanted + hits }
        }
        let isShort = job.step == .working && job.counts.done < min(job.position, job.total)
        let isExhausted = job.position > job.total
        if isExhausted { job.position = job.total }
        if job.isUndone, isShort || (isExhausted && job.step == .working) { turn(&job, to: .undoing) }
    }

    private func finishStep(_ job: inout BulkJob) {
        switch job.step {
        case .checking where job.isDryRun || job.counts.rejected > 0: turn(&job, to: .notDone)
        case .checking:
            job.counts = BulkJob.Counts()
            turn(&job, to: .working)
        case .working: turn(&job, to: .done)
        case .undoing: turn(&job, to: .undone)
        case .listing, .done, .notDone, .undone, .cancelled: break
        }
    }

    /// Moves a job to another step. A step that iterates over the numbers starts at the first number.
    private func turn(_ job: inout BulkJob, to step: BulkJob.Step) {
        if step == .undoing { job.total = job.position }
        job.step = step
        if !step.isEnd { job.position = 0 }
    }
}

extension JobReport.Outcome {
    /// Whether the outcome says more about this node than about the number.
    fileprivate var isTemporary: Bool {
        switch self {
        case .unknown, .unavailable, .rejected(.clockOff), .rejected(.portOrderUnread): true
        case .done, .rejected, .released, .skipped: false
        }
    }
}
