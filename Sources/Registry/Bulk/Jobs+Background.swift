import Algorithms
import Numbering
import Paxos
import Replication
import Wire

extension Jobs {
    /// Stores a background job and starts it.
    ///
    /// Submitting the same job with the same request ID on any node returns the existing job's progress.
    package func submit(_ spec: JobSpec, _ request: RegistryRequest) async throws(RequestFailure) -> BulkJob {
        var job = try job(spec.limited(toCompanyOf: request.caller), request)
        try keepPrivate(&job)
        let key = ownKey(ofJob: request.id, request.caller)
        do throws(RequestFailure) {
            try await resolve(spec, in: &job)
        } catch {
            // A retry gets its job even if the customer is gone by now.
            guard await latest(key) != nil else { throw error }
        }
        if let feature = job.feature, await latest(key) == nil { try await records.startUsing(feature) }
        let version: Version
        do throws(RequestFailure) {
            version = try await records.writeOnce(key, job.content)
        } catch {
            throw error.ofJob
        }
        if version.content == Redaction.erasedContent { throw .rejected(.requestIDReused(.allocateNumber)) }
        guard let known = BulkJob(content: version.content) else {
            try refuse(refusal(ofSealed: version))
            throw .unavailable(.noQuorum)
        }
        guard known.isSameJob(as: job) else { throw .rejected(.requestIDReused(.allocateNumber)) }
        if case .holdings(let query) = known.selection, known.step == .listing {
            // What the caller does after the response must not change the selection. The job lists any further numbers.
            for part in 0..<max(1, records.limits.orderSize / BulkJob.partSize) {
                let listed = try? await listedPart(part, of: known, query, isNew: known.createdAt == job.createdAt)
                guard listed?.count == BulkJob.partSize else { break }
            }
        }
        ensureRunning(key, known)
        return known
    }

    /// Finds the customers that a job names, and refuses it if it has a problem that would affect every number.
    private func resolve(_ spec: JobSpec, in job: inout BulkJob) async throws(RequestFailure) {
        if case .id(let id) = try await changes(of: spec, [], job.request).customer { job.newCustomer = id }
        if case .job(let id) = job.selection { job.total = try await count(undoing: id, job.caller) }
        guard case .holdings(var query) = job.selection else { return }
        try refuse(await numbers.refusalOfSearch(&query, caller: job.caller))
        if let release = query.release { try await requireEnd(of: release, job.caller) }
        guard case .id(let id) = query.customer else { return }
        // A removed customer can still be selected. A carrier learns nothing about the customers of others.
        guard job.caller.carrier ?? id.ocn == id.ocn, await latest(RegisterKeys.key(id)) != nil else {
            throw .invalid("customer", value: "\(id)", rule: "is not the ID of a customer")
        }
        job.selectedCustomer = id
    }

    /// A job lists its numbers once, from the local replica, which must therefore have all of a release.
    private func requireEnd(of release: ReleaseFilter, _ caller: Caller) async throws(RequestFailure) {
        if let job = await latest(ownKey(ofJob: release.id, caller)), JobSummary(content: job.content) != nil,
            records.endedJob(job) == nil
        {
            throw .rejected(.notYet("releasedBy", "names a job that is still running; cancel it or wait until it ends"))
        }
        guard await records.registers.catchUpWithMajority(timeout: records.limits.commandTimeout) else {
            throw .unavailable(.noQuorum)
        }
    }

    /// The carrier that an administrator's release was limited to. Numbers that it freed are listed only by carrier.
    func carrier(of release: ReleaseFilter, _ caller: Caller) async -> OCN? {
        guard let job = await job(of: release, caller) else { return nil }
        return if case .holdings(let query) = job.selection { query.ocn } else { job.ocn }
    }

    private func job(of release: ReleaseFilter, _ caller: Caller) async -> BulkJob? {
        await latest(ownKey(ofJob: release.id, caller)).flatMap { BulkJob(content: $0.content) }
    }

    /// Reads a record from a quorum, or else from the local replica.
    func latest(_ key: RegisterKey) async -> Version? {
        switch await records.registers.read(key, timeout: records.limits.commandTimeout) {
        case .chosen(let accepted), .unchanged(.some(let accepted)): accepted.version
        case .unchanged(nil): nil
        case .unknown, .refused: records.registers.local(key)?.version
        }
    }

    private func job(_ spec: JobSpec, _ request: RegistryRequest) throws(RequestFailure) -> BulkJob {
        if let error = spec.flaw { throw .rejected(.field(error)) }
        let selection: BulkJob.Selection
        let total: Int
        switch spec.selection {
        case .range(let first, let count): (selection, total) = (.range(first: first), count)
        case .block(let block):
            (selection, total) = (.range(first: block.numbers.lowerBound), block.size)
        case .matching(let query, _) where query.isConsecutive:
            let rule = "must be at most \(AvailableQuery.longestRun) numbers, and cannot be ordered as a background job"
            throw .invalid("consecutive", rule: rule)
        case .matching(var query, let count):
            query.cursor = nil
            query.ocn = nil
            query.limit = BulkJob.partSize
            (selection, total) = (.matching(query), count)
        case .holdings(var query):
            query.after = nil
            query.limit = BulkJob.partSize
            query.isByNumber = true
            if request.caller.role == .systemAdministrator, let ocn = spec.ocn {
                guard query.ocn ?? ocn == ocn else {
                    throw .invalid("ocn", value: "\(ocn)", rule: "must be the same as where.ocn")
                }
                query.ocn = ocn
            }
            try refuse(numbers.refusalOfListing(&query, caller: request.caller))
            (selection, total) = (.holdings(query), records.limits.jobSize)
        case .job:
            guard let id = spec.undone, id != request.id, !request.id.isPart(of: id) else {
                throw .invalid("undoes", rule: "must not be this request's own ID")
            }
            (selection, total) = (.job(id), 0)
        case .numbers(let numbers): throw .tooLarge(count: numbers.count, limit: records.limits.orderSize)
        }
        guard total <= records.limits.jobSize else { throw .tooLarge(count: total, limit: records.limits.jobSize) }
        if case .range(let first) = selection, first.advanced(by: total - 1) == nil {
            throw .invalid("range", value: "\(first)", rule: "must not extend past the highest valid telephone number")
        }
        switch spec.operation {
        case .allocate, .reserve: _ = try holder(spec, request)
        case .release, .update, .lock, .unlock, .suspend, .resume, .reclaim, .undo:
            try refuse(denial(of: spec, to: request.caller))
        }
        return BulkJob(
            spec,
            request,
            selection: selection,
            total: total,
            node: records.registers.node.rawValue,
            now: records.now
        )
    }

    /// Returns why a caller may not place a job even for its own numbers, or `nil` if it may.
    func denial(of spec: JobSpec, to caller: Caller) -> Refusal? {
        if spec.namedCarriers.contains(where: { caller.isBarred(from: $0) }) { return .denied(.otherOCN) }
        let resource = AuthorizationTable.Resource(ocn: caller.ocn, number: caller.number, customer: caller.customer)
        // An undo brings back what only a carrier's history shows.
        let more: [Numbering.Operation] =
            spec.operation != .undo ? [] : [caller.role.isServed ? .listHoldings : .readHistory]
        return ([spec.operation.permission] + more).firstNonNil {
            records.denial(of: $0, caller: caller, resource: resource)
        }
    }

    /// Returns a job of the caller's carrier. A system administrator can see the progress of any job that it oversees.
    ///
    /// If the node that runs the job has not sent a heartbeat for a while, this node continues the job.
    package func job(_ id: RequestID, caller: Caller) async throws(RequestFailure) -> BulkJob {
        let key = try await key(ofJob: id, caller)
        return try shown(await latest(key), at: key, to: caller)
    }

    /// Asks the node that is running a job to stop. The job stops between two parts.
    package func cancel(_ id: RequestID, caller: Caller) async throws(RequestFailure) -> BulkJob {
        let key = try await key(ofJob: id, caller)
        let stored = try await records.update(key) { base in
            guard let base, var job = BulkJob(content: base.content), !job.step.isEnd, !job.isCancelled,
                Self.denial(of: job, to: caller) == nil
            else { return nil }
            job.isCancelled = true
            if job.caller.principal != caller.principal { job.problem = "A system administrator canceled the job." }
            return job.content
        }
        return try shown(stored.version, at: key, to: caller)
    }

    private func shown(_ version: Version?, at key: RegisterKey, to caller: Caller) throws(RequestFailure) -> BulkJob {
        guard let version, version.content != Redaction.erasedContent else { throw .rejected(.notFound) }
        guard let job = BulkJob(content: version.content) else {
            try refuse(refusal(ofSealed: version))
            throw .unreadable
        }
        try refuse(Self.denial(of: job, to: caller))
        ensureRunning(key, job)
        let isForeign = caller.role == .systemAdministrator && job.caller.principal != caller.principal
        return isForeign ? job.foreign(key) : job
    }

    /// Returns the unfinished jobs of others that a system administrator can cancel, from the local replica.
    func foreignJobs(for caller: Caller) async -> [(key: RegisterKey, job: BulkJob)] {
        guard caller.role == .systemAdministrator else { return [] }
        let rows = await records.registers.scan(index: RegistryIndex.unfinishedJobs).first(records.limits.pageSize)
        return rows.compactMap { RegistryIndex.job(of: $0) }.compactMap { key in
            guard let job = local(key), !job.step.isEnd, job.caller.principal != caller.principal,
                !isHidden(job, from: caller), Self.denial(of: job, to: caller) == nil
            else { return nil }
            return (key, job)
        }
    }

    /// Whether a job is another member company's. A job doesn't store the company of an administrator.
    private func isHidden(_ job: BulkJob, from caller: Caller) -> Bool {
        guard caller.enforcedBoundary != nil else { return false }
        let author = job.caller.role.isForAllCarriers ? records.author(named: job.caller.actor) : job.caller
        return author.map { caller.isBarred(from: $0) } ?? true
    }

    private func local(_ key: RegisterKey) -> BulkJob? {
        records.registers.local(key).flatMap { BulkJob(content: $0.version.content) }
    }

    /// A system administrator can name another's job by its key, or by its ID while no other running job has that ID.
    private func key(ofJob id: RequestID, _ caller: Caller) async throws(RequestFailure) -> RegisterKey {
        let own = ownKey(ofJob: id, caller)
        guard caller.role == .systemAdministrator, await latest(own) == nil else { return own }
        if let key = RegisterKey(checking: id.text), let job = local(key), !isHidden(job, from: caller) {
            return key
        }
        let found = await foreignJobs(for: caller).filter { $0.job.requestID == id }
        guard found.count > 1 else { return found.first?.key ?? own }
        let rule = "belongs to several running jobs; use the ID that the list of jobs shows"
        throw .invalid("id", value: id.text, rule: rule)
    }

    /// An API key may view or cancel a job only if the key's scopes include the job's operation.
    private static func denial(of job: BulkJob, to caller: Caller) -> Refusal? {
        let operation = job.operation.permission
        return caller.hasScope(operation) ? nil : .denied(.outsideScopes(operation))
    }

    /// Returns the record key of a job. A job is shared by all API keys and accounts of a carrier, or by all users of a
    /// customer.
    private func ownKey(ofJob id: RequestID, _ caller: Caller) -> RegisterKey {
        if caller.customer != nil {
            // Earlier releases stored a customer's job under a record key derived from the user who submitted it.
            let personal = BulkJob.key(id, owner: caller.actor)
            if records.registers.local(personal) != nil { return personal }
        }
        return BulkJob.key(id, owner: caller.principal)
    }

    // MARK: - Running

    /// Runs this node's jobs, and those whose node has gone silent.
    package var progress: BackgroundTask {
        BackgroundTask(
            "jobs",
            on: records,
            .init(every: .seconds(2), concurrency: 4, needsClock: false),
            list: .index(RegistryIndex.unfinishedJobs) { RegistryIndex.job(of: $0) },
            due: { [self] item in item.version.flatMap { BulkJob(content: $0.content) }.flatMap(due) },
            step: { [self] item in await Setback.of { try await JobRunner(jobs: self, key: item.key).run() } }
        )
    }

    /// Runs a job unless it is finished or another node is running it.
    private func ensureRunning(_ key: RegisterKey, _ job: BulkJob) {
        if let due = due(job) { scheduler.start(progress, key, due) }
    }

    func due(_ job: BulkJob) -> Due? {
        job.step.isEnd || !mayRun(job) ? nil : Due(since: job.updatedAt, by: .owner(job.node))
    }
}

extension BulkJob {
    /// What the previous release would misread in this job, if anything.
    fileprivate var feature: String? {
        switch operation {
        case .undo: "jobs that undo another"
        case .reserve: Numbers.reservingFeature
        default: changes.correctsCustomer ? "jobs that correct customers" : nil
        }
    }
}
