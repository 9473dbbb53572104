import Numbering
import Paxos
import Replication

extension Orders {
    /// Submits an order as a background job and starts it.
    ///
    /// Submitting the same order with the same request ID on any node returns the existing job's progress.
    public func submit(_ order: Order, _ request: RegistryRequest) async throws(OrderError) -> OrderJob {
        let job = try job(order, request)
        // Reject the order now if it has a problem that would affect every number, such as an unknown customer.
        _ = try await items(order, [], request)
        let key = key(ofJob: request.id, request.caller)
        let content = job.content
        let change = Change(remembered: nil) { base in base == nil ? content : nil }
        let known: OrderJob
        switch await records.registers.propose(key, change, timeout: records.limits.commandTimeout) {
        case .chosen(let accepted), .unchanged(.some(let accepted)):
            if accepted.version.content == OrderJob.erasedContent { throw .refused(.requestIDReused(.allocateNumber)) }
            guard let found = OrderJob(content: accepted.version.content) else { throw .unavailable }
            known = found
        case .unchanged(nil), .unknown: throw .unknown
        case .refused: throw .unavailable
        }
        guard known.isSameOrder(as: job) else { throw .refused(.requestIDReused(.allocateNumber)) }
        ensureRunning(key, known)
        return known
    }

    private func job(_ order: Order, _ request: RegistryRequest) throws(OrderError) -> OrderJob {
        if let error = order.flaw { throw .refused(.field(error)) }
        let selection: OrderJob.Selection
        let total: Int
        switch order.selection {
        case .range(let first, let count): (selection, total) = (.range(first: first), count)
        case .block(let block):
            (selection, total) = (.range(first: block.numbers.lowerBound), block.size)
        case .matching(let query, _) where query.isConsecutive:
            let rule = "must be at most \(AvailableQuery.longestRun) numbers, and cannot be ordered as a background job"
            throw .refused(.field(FieldError(field: "consecutive", value: "", rule: rule)))
        case .matching(var query, let count):
            query.cursor = nil
            query.ocn = nil
            query.limit = OrderJob.partSize
            (selection, total) = (.matching(query), count)
        case .holdings(var query):
            query.after = nil
            query.limit = OrderJob.partSize
            query.isByNumber = true
            if let refusal = numbers.refusalOfListing(&query, caller: request.caller) { throw .refused(refusal) }
            (selection, total) = (.holdings(query), records.limits.jobSize)
        case .numbers(let numbers): throw .tooLarge(count: numbers.count, limit: records.limits.orderSize)
        }
        guard total <= records.limits.jobSize else { throw .tooLarge(count: total, limit: records.limits.jobSize) }
        if case .range(let first) = selection, first.advanced(by: total - 1) == nil {
            throw .refused(
                .field(
                    FieldError(
                        field: "range",
                        value: "\(first)",
                        rule: "must not extend past the highest valid telephone number"
                    )
                )
            )
        }
        switch order.operation {
        case .allocate: _ = try holder(order, request)
        case .release, .update, .lock, .unlock, .suspend, .resume:
            if let denial = denial(of: order, to: request.caller) { throw .refused(denial) }
        }
        return OrderJob(
            order,
            request,
            selection: selection,
            total: total,
            node: records.registers.node.rawValue,
            now: records.now
        )
    }

    /// Returns why a caller may not place an order even for its own numbers, or `nil` if it may.
    func denial(of order: Order, to caller: Caller) -> Refusal? {
        let resource = AuthorizationTable.Resource(ocn: caller.ocn, number: caller.number, customer: caller.customer)
        return records.denial(of: order.operation.permission, caller: caller, resource: resource)
    }

    /// Returns a job that belongs to the caller's carrier, or `.rejected(.notFound)`.
    ///
    /// If the node that runs the job has not sent a heartbeat for a while, this node continues the job.
    public func job(_ id: RequestID, caller: Caller) async -> Answer<OrderJob> {
        let key = key(ofJob: id, caller)
        let version: Version?
        switch await records.registers.read(key, timeout: records.limits.commandTimeout) {
        case .chosen(let accepted), .unchanged(.some(let accepted)): version = accepted.version
        case .unchanged(nil): version = nil
        case .unknown, .refused: version = records.registers.local(key)?.version
        }
        guard let version, version.content != OrderJob.erasedContent else { return .rejected(.notFound) }
        guard let job = OrderJob(content: version.content) else { return .unreadable }
        if let denial = Self.denial(of: job, to: caller) { return .rejected(denial) }
        ensureRunning(key, job)
        return .done(job, isReplay: false)
    }

    /// Asks the node that is running a job to stop. The job stops between two parts.
    public func cancel(_ id: RequestID, caller: Caller) async -> Answer<OrderJob> {
        let key = key(ofJob: id, caller)
        let change = Change(remembered: nil) { base in
            guard let base, var job = OrderJob(content: base.content), !job.step.isEnd, !job.isCancelled,
                Self.denial(of: job, to: caller) == nil
            else {
                return nil
            }
            job.isCancelled = true
            return job.content
        }
        switch await records.registers.propose(key, change, timeout: records.limits.commandTimeout) {
        case .chosen(let accepted), .unchanged(.some(let accepted)):
            if accepted.version.content == OrderJob.erasedContent { return .rejected(.notFound) }
            guard let job = OrderJob(content: accepted.version.content) else { return .unreadable }
            if let denial = Self.denial(of: job, to: caller) { return .rejected(denial) }
            ensureRunning(key, job)
            return .done(job, isReplay: false)
        case .unchanged(nil): return .rejected(.notFound)
        case .unknown: return .unknown
        case .refused(let reason): return .unavailable(reason)
        }
    }

    /// An API key may view or cancel a job only if the key's scopes include the job's operation.
    private static func denial(of job: OrderJob, to caller: Caller) -> Refusal? {
        let operation = job.operation.permission
        return caller.hasScope(operation) ? nil : .denied(.outsideScopes(operation))
    }

    /// Returns the record key of a job. A job is shared by all API keys and accounts of a carrier, or by all users of a
    /// customer.
    private func key(ofJob id: RequestID, _ caller: Caller) -> RegisterKey {
        if caller.customer != nil {
            // Earlier releases stored a customer's job under a record key derived from the user who submitted it.
            let personal = OrderJob.key(id, owner: caller.actor)
            if records.registers.local(personal) != nil { return personal }
        }
        return OrderJob.key(id, owner: caller.principal)
    }

    /// Returns the results for some of a job's numbers, based on their current records. `first` is a zero-based offset.
    public func results(of job: OrderJob, from first: Int, limit: Int) async -> [OrderReport.Result] {
        let isUndone = job.step == .undoing || job.step == .undone
        var looked = job.position
        // During and after a rollback, `position` tracks the rollback, so use `total` to cover every processed number.
        if isUndone { looked = job.total }
        let count = min(limit, records.limits.pageSize, looked - first)
        guard count > 0 else { return [] }
        let numbers: [TelephoneNumber]
        switch job.selection {
        case .range: numbers = job.numbers(from: first, count: count)
        case .matching, .holdings: numbers = planned(job, from: first, count: count)
        }
        guard let ordered = try? await items(job.order(.numbers([])), numbers, job.request) else { return [] }
        guard job.step == .working || job.step == .done || job.step == .cancelled || isUndone else {
            return await dryRun(of: ordered)
        }
        return ordered.map { known($0, isUndone: isUndone) }
    }

    /// Returns a job's numbers from its stored plans, as known to this node.
    private func planned(_ job: OrderJob, from first: Int, count: Int) -> [TelephoneNumber] {
        var numbers: [TelephoneNumber] = []
        for part in first / OrderJob.partSize...(first + count - 1) / OrderJob.partSize {
            numbers += knownPlan(job.request, part: part + 1)?.numbers ?? []
        }
        return Array(numbers.dropFirst(first % OrderJob.partSize).prefix(count))
    }

    private func known(_ item: Item, isUndone: Bool) -> OrderReport.Result {
        if let refusal = item.refusal { return .init(number: item.number, outcome: .rejected(refusal)) }
        let entry = records.local(item.command.key, as: NumberRecord.self)
        let outcome: OrderReport.Outcome
        let order = entry?.record.boundOrder.flatMap(self.numbers.orderBook.localPortOrder)
        switch item.command.under(order, at: records.now).decide(entry?.record, entry?.version ?? 0) {
        case .repeated: outcome = isUndone ? .released : .done(version: entry?.version ?? 0)
        case .refuse(let refusal): outcome = .rejected(refusal)
        case .write: outcome = .unknown
        }
        return .init(number: item.number, outcome: outcome)
    }

    // MARK: - Running

    /// Runs this node's jobs, and those whose node has gone silent.
    package var jobs: BackgroundTask {
        BackgroundTask(
            "jobs",
            on: records,
            .init(every: .seconds(2), concurrency: 4, needsClock: false),
            list: .index(RegistryIndex.unfinishedJobs) { RegistryIndex.job(of: $0) },
            due: { item in item.version.flatMap { OrderJob(content: $0.content) }?.due },
            step: { [self] item in await Setback.of { try await JobRunner(orders: self, key: item.key).run() } }
        )
    }

    /// Runs a job unless it is finished or another node is running it.
    private func ensureRunning(_ key: RegisterKey, _ job: OrderJob) {
        if let due = job.due { scheduler.start(jobs, key, due) }
    }
}

extension OrderJob {
    var due: Due? { step.isEnd ? nil : Due(since: updatedAt, by: .owner(node)) }
}
