import Numbering
import Replication
import Wire

/// This node's share of each carrier's monthly open pool quota, leased from the carrier's record.
///
/// Because quota is leased in batches, only one allocation in a few hundred has to wait for the cluster-wide counter.
actor PoolQuota {
    private struct Lease {
        var month: UInt32
        var left: Int
        /// The quota that the lease was granted under.
        var limit: Int
    }

    private let records: Records
    /// The quota in numbers per month, or `nil` for no limit.
    nonisolated var limit: Int? { records.tables.policy.numbering.monthlyFromPool }
    private var leases: [OCN: Lease] = [:]
    /// The requests for a quota lease that are in progress. Callers that need a lease for the same carrier wait for the
    /// existing request, which ends within the command timeout.
    private var asked: [OCN: Task<RequestFailure?, Never>] = [:]

    init(records: Records) {
        self.records = records
    }

    /// Deducts up to `count` numbers from a carrier's quota and returns how many were deducted.
    func take(_ count: Int, for ocn: OCN) async throws(RequestFailure) -> Int {
        guard let limit, count > 0 else { return count }
        // What is left of a lease could exceed a quota that has since been lowered.
        if let lease = leases[ocn], lease.limit > limit { leases[ocn] = nil }
        var taken = 0
        while true {
            let month = PoolUse.month(of: records.now)
            if var lease = leases[ocn], lease.month >= month {
                let part = min(lease.left, count - taken)
                lease.left -= part
                taken += part
                leases[ocn] = lease
            }
            guard taken < count else { return taken }
            let task = asked[ocn] ?? lease(count - taken, for: ocn, limit)
            guard let failure = await task.value else { continue }
            // If only part of the requested quota is available, return that part instead of failing.
            if case .rejected(.poolLimit) = failure { return taken }
            giveBack(taken, for: ocn)
            throw failure
        }
    }

    /// Returns what `take` would after `spent` other numbers, and deducts nothing.
    func room(for count: Int, after spent: Int, of ocn: OCN) async throws(RequestFailure) -> Int {
        guard let limit else { return count }
        let entry: Versioned<OCNRecord> = try await records.existing(RegisterKeys.key(ocn))
        let month = PoolUse.month(of: records.now)
        let own = leases[ocn].map { $0.month >= month && $0.limit <= limit ? $0.left : 0 } ?? 0
        let leased = entry.record.poolUse.map { $0.month >= month ? Int($0.leased) : 0 } ?? 0
        return max(0, min(count, own + max(0, limit - leased) - spent))
    }

    /// The refusal for the numbers that exceed the quota.
    nonisolated var refusal: Refusal { .poolLimit(limit ?? 0, until: PoolUse.end(of: PoolUse.month(of: records.now))) }

    /// Refunds quota that was not used.
    func giveBack(_ count: Int, for ocn: OCN) {
        guard let limit else { return }
        leases[ocn, default: Lease(month: PoolUse.month(of: records.now), left: 0, limit: limit)].left += count
    }

    private func lease(_ count: Int, for ocn: OCN, _ limit: Int) -> Task<RequestFailure?, Never> {
        let lease = LeaseFromPool(context: records.context(records.ownRequest), count: count, limit: limit)
        let task = Task { () -> RequestFailure? in
            defer { asked[ocn] = nil }
            do throws(RequestFailure) {
                if let use = try await records.run(RegisterKeys.key(ocn), lease.decide).record.poolUse {
                    let left = leases[ocn].flatMap { $0.month == use.month ? $0.left : nil } ?? 0
                    leases[ocn] = Lease(month: use.month, left: left + Int(use.last), limit: limit)
                }
                return nil
            } catch {
                // No number was allocated, so an unknown outcome at worst wastes one batch of leased quota.
                return error.unwritten
            }
        }
        asked[ocn] = task
        return task
    }
}

extension Numbers {
    /// Returns the carrier whose open pool quota an allocation counts against, if any.
    ///
    /// Allocations by the registry are not counted. A number that the carrier has reserved is not counted either,
    /// because it was counted at the time of the reservation.
    func quotaHolder(_ number: TelephoneNumber, _ ocn: OCN, _ facts: CodeFacts, _ context: CommandContext) -> OCN? {
        guard usesQuota(facts, context.caller) else { return nil }
        let record = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record
        // A stale record can make the quota off by one for this number, but never decides who gets the number.
        guard let record else { return ocn }
        let isRetry = record.requests.entry(for: context.requestID, of: context.requester) != nil
        return record.isAvailable(at: records.now) && !isRetry ? ocn : nil
    }

    func usesQuota(_ facts: CodeFacts, _ caller: Caller) -> Bool {
        facts.blockHolder == nil && caller.role != .systemAdministrator && quota.limit != nil
    }

    /// Returns how many of `count` numbers the quota allows, and deducts them unless this is a dry run or a trial.
    func charge(_ count: Int, to ocn: OCN, inTrialAfter spent: Int? = nil) async throws(RequestFailure) -> Int {
        guard records.isDryRun || spent != nil else { return try await quota.take(count, for: ocn) }
        return try await quota.room(for: count, after: spent ?? 0, of: ocn)
    }

    func refund(_ count: Int, to ocn: OCN) async {
        if !records.isDryRun, count > 0 { await quota.giveBack(count, for: ocn) }
    }

    /// Runs an allocating command unless the carrier has exhausted its open pool quota.
    func run(_ command: Command<NumberRecord>, countedFor ocn: OCN?) async throws(RequestFailure)
        -> Versioned<NumberRecord>
    {
        guard let ocn else { return try await records.run(command) }
        guard try await charge(1, to: ocn) == 1 else {
            // An idempotent retry has already allocated its number, so the retry must not be refused.
            try refuse(earlyRefusal(quota.refusal, of: command))
            return try await records.run(command)
        }
        do throws(RequestFailure) {
            let entry = try await records.run(command)
            if entry.isReplay { await refund(1, to: ocn) }
            return entry
        } catch {
            if error != .unknown { await refund(1, to: ocn) }
            throw error
        }
    }
}
