import Numbering
import Replication

/// What a job is to do, and to which numbers.
public struct JobSpec: Sendable {
    public enum Operation: String, CaseIterable, Sendable {
        case allocate
        case release
        /// Updates fields of held numbers.
        case update
        case lock
        case unlock
        case suspend
        case resume
        /// Undoes the release of aging numbers.
        case reclaim
        /// Returns records to what they were before a job.
        case undo
        case reserve

        /// Whether it takes available numbers. The others change numbers that a carrier has.
        package var isTaking: Bool { self == .allocate || self == .reserve }

        /// The operation that the caller must be permitted to perform in order to use this action.
        var permission: Numbering.Operation {
            switch self {
            case .allocate: .allocateNumber
            case .reserve: .reserveNumber
            case .release: .releaseNumber
            case .update, .undo: .updateNumber
            case .lock: .lockNumber
            case .unlock: .unlockNumber
            case .suspend: .suspendNumber
            case .resume: .resumeNumber
            case .reclaim: .reclaimNumber
            }
        }
    }

    /// The numbers that the job applies to.
    public enum Selection: Sendable {
        case numbers([TelephoneNumber])
        case range(first: TelephoneNumber, count: Int)
        case block(BlockPrefix)
        /// The registry picks available numbers. This selection applies only to allocations.
        case matching(AvailableQuery, count: Int)
        /// The job applies to the held numbers that match a list query. This selection is only for background jobs,
        /// and cannot be used to allocate numbers.
        case holdings(HoldingsQuery)
        /// What the job `undone` has changed. This selection is available only for jobs.
        case job
    }

    public var operation: Operation
    public var selection: Selection
    /// The carrier that receives the numbers, or `nil` for the caller's carrier.
    public var ocn: OCN?
    /// The carriers of the author's company when it placed the job, if the job covers only those.
    var carriers: Set<OCN>?
    /// The ID of the job to undo.
    package var undone: RequestID?
    /// The field values for new or updated records.
    package var changes: NumberChanges
    /// The locks to set or remove, or `nil` for the lock that belongs to the caller's role.
    public var locks: NumberLocks?
    /// The length of a reservation, or `nil` for the standard one.
    package var days: Int?
    /// Whether to report what would happen without writing anything.
    public var isDryRun: Bool
    /// Whether the job must succeed completely. If a preliminary check finds an unavailable number, nothing is
    /// allocated. If another caller takes a number after that check, the numbers that the job has already allocated
    /// are released.
    public var isAllOrNothing: Bool

    package init(
        operation: Operation,
        selection: Selection,
        ocn: OCN? = nil,
        changes: NumberChanges = .none,
        isDryRun: Bool = false,
        isAllOrNothing: Bool = false
    ) {
        self.operation = operation
        self.selection = selection
        self.ocn = ocn
        self.changes = changes
        self.isDryRun = isDryRun
        self.isAllOrNothing = isAllOrNothing
    }
}

/// How a job ended.
public struct JobReport: Sendable {
    public enum State: String, Sendable {
        /// The job was carried out. The results show the outcome for each number.
        case done
        /// Nothing was attempted, because this was a dry run or some numbers were unavailable.
        case notDone = "not-done"
        /// Some numbers turned out to be unavailable, so the numbers that had already been allocated were released.
        case undone
    }

    public var state: State
    /// One result for each number, in the order of the numbers.
    public var results: [Result]
    /// Whose numbers a dry run would change, if a company's administrator asks.
    package var carriers: Set<OCN> = []
    var startedAt: Timestamp = .epoch

    /// The result for one number.
    public struct Result: Sendable {
        public var number: TelephoneNumber
        package var outcome: Outcome
        /// The carrier that the number would have after a trial, which the local replica may not know yet.
        var carrier: OCN?

        public var isDone: Bool { outcome.isDone }

        /// The result to report when the job could not be filled completely.
        var skipped: Result { isDone ? Result(number: number, outcome: .skipped) : self }
    }

    package enum Outcome: Hashable, Sendable {
        /// The change was written as this version, which is 0 in a dry run.
        case done(version: UInt64)
        case rejected(Refusal)
        /// The allocation was taken back, so the number is free again.
        case released
        /// The number was available, but the all-or-nothing job failed.
        case skipped
        /// The outcome is unknown. Retry with the same request ID to learn the outcome.
        case unknown
        case unavailable

        var isDone: Bool { if case .done = self { true } else { false } }
        var isRejected: Bool { if case .rejected = self { true } else { false } }
    }

    /// Counts the numbers whose outcome satisfies a predicate.
    package func count(where isCounted: (Outcome) -> Bool) -> Int {
        results.count { isCounted($0.outcome) }
    }
}

extension RequestFailure {
    /// A job reports a lack of quorum, whatever kept this node from storing it or its plan.
    var ofJob: RequestFailure {
        if case .unavailable = self { .unavailable(.noQuorum) } else { self }
    }
}

extension JobSpec.Selection {
    /// How many numbers are selected, or `nil` for a filter, whose numbers are unknown until they are listed.
    package var count: Int? {
        switch self {
        case .numbers(let numbers): numbers.count
        case .range(_, let count), .matching(_, let count): count
        case .block(let block): block.size
        case .holdings, .job: nil
        }
    }

    /// Returns the plan by which the job's fields are read. Among several countries, the home country decides.
    package func plan(under policy: NumberingPolicy) -> NumberingPlan? {
        let home = policy.homePlan
        switch self {
        case .numbers(let numbers):
            return numbers.contains { $0.callingCode == home?.code }
                ? home : numbers.map(\.callingCode).max().flatMap(policy.plan(code:))
        case .range(let first, _): return policy.plan(of: first)
        case .block(let block): return policy.plan(of: block.numbers.lowerBound)
        case .matching(let query, _):
            for case .prefix(let start) in query.place.filters { return policy.plan(of: start) }
            return policy.plans.first { $0.has(.places) }
        case .job: return home
        case .holdings(let query):
            guard let digits = query.digits, !digits.isEmpty else { return home }
            return TelephoneNumber(digits: digits).flatMap(policy.plan(of:))
        }
    }
}
