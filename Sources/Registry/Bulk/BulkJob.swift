import Numbering
import Replication

/// A job that runs in the background. It has its own record, so any node can continue it.
///
/// If two nodes repeat the same work, the work takes effect only once, because each number's record stores the request
/// ID. The job stores its progress, and `JobResults` what became of each number.
public struct BulkJob: Equatable, Sendable {
    /// A job's progress.
    public enum Step: String, CaseIterable, Sendable {
        /// The matching numbers are being stored, so that every node works on the same numbers.
        case listing
        /// The job is checking that all numbers are available. This step runs in dry runs and at the start of
        /// all-or-nothing jobs.
        case checking
        case working
        /// The job is releasing the numbers that it allocated.
        case undoing
        /// The job was carried out. The results show the outcome for each number.
        case done
        /// Nothing was attempted, because this was a dry run or some numbers were unavailable.
        case notDone = "not-done"
        /// Some numbers turned out to be unavailable, so the numbers that had already been allocated were released.
        case undone
        /// The job was canceled. Work completed before the cancellation is kept.
        case cancelled

        /// Whether the results say what would happen.
        package var isTrial: Bool { self == .checking || self == .notDone }

        public var isEnd: Bool {
            switch self {
            case .listing, .checking, .working, .undoing: false
            case .done, .notDone, .undone, .cancelled: true
            }
        }
    }

    /// The numbers that the job applies to.
    enum Selection: Equatable, Sendable {
        case range(first: TelephoneNumber)
        case matching(AvailableQuery)
        case holdings(HoldingsQuery)
        case job(RequestID)
    }

    /// How many customers an undo has restored or removed, and how many it has left alone.
    package struct CustomerCounts: Equatable, Sendable {
        package var done: Int = 0
        package var left: Int = 0
    }

    /// The number of results of each kind.
    public struct Counts: Equatable, Sendable {
        public var possible = 0
        public var done = 0
        public var rejected = 0
        public var released = 0
        public var unknown = 0
        public var unavailable = 0

        mutating func add(_ outcome: JobReport.Outcome, isDryRun: Bool) {
            switch outcome {
            case .done: if isDryRun { possible += 1 } else { done += 1 }
            case .rejected: rejected += 1
            case .released: released += 1
            case .skipped: possible += 1
            case .unknown: unknown += 1
            case .unavailable: unavailable += 1
            }
        }
    }

    // MARK: What was ordered

    public private(set) var requestID: RequestID
    /// The author. It has its company's boundary only while a part runs, because that is not stored.
    var caller: Caller
    public let operation: JobSpec.Operation
    let selection: Selection
    let ocn: OCN?
    private(set) var changes: NumberChanges
    let locks: NumberLocks?
    let days: Int?
    public let isDryRun: Bool
    public let isAllOrNothing: Bool
    public let createdAt: Timestamp
    /// The customers that the filter and the fields named when the job was placed. A reference can pass to another.
    var selectedCustomer: CustomerID?
    var newCustomer: CustomerID?
    /// See `JobSpec.carriers`.
    var carriers: Set<OCN>?
    /// The member company for which the job is sealed. See `SealedJob`.
    var company: String?
    /// Whether this is an administrator's view of somebody else's job, which shows only its progress.
    package private(set) var isForeign = false

    // MARK: Progress

    public internal(set) var step: Step
    /// How many numbers the job covers. The total starts as the requested count and is reduced if too few numbers are
    /// available. During the `listing` step, the total is an upper bound.
    public internal(set) var total: Int
    /// The count of numbers processed in this step.
    public internal(set) var position = 0
    public internal(set) var counts = Counts()
    public internal(set) var isCancelled = false
    /// Why the job stopped by itself, if it did.
    package internal(set) var problem: String?
    /// How much of the open pool quota the numbers that were checked would use.
    var quota = 0
    /// How many numbers were reclaimed without their erased data or their removed customer.
    package internal(set) var partlyRestored: Int = 0
    /// The last row of `JobRecords` that an undo has processed in this step.
    var lastRow: [UInt8] = []
    package internal(set) var customers = CustomerCounts()
    /// What a dry run would do to the calls of the numbers that it has checked.
    package var routes = RouteImpact()
    /// See `JobReport.carriers`.
    package internal(set) var changedCarriers: Set<OCN> = []
    /// How many numbers have got each warning.
    var warned: [RouteWarning.Kind: Int] = [:]
    package var routeWarnings: [RouteWarning] {
        RouteWarning.Kind.allCases.compactMap { kind in warned[kind].map { RouteWarning(kind, count: $0) } }
    }
    /// A real release is meant to end calls, and counting them would only slow it.
    package var countsRoutes: Bool { !operation.isTaking && (isDryRun || operation != .release) }
    /// The node that is running the job, and the time of that node's last heartbeat.
    public internal(set) var node: UInt16
    public internal(set) var updatedAt: Timestamp

    /// How many telephone numbers one part of a job contains. Between parts, the job saves its progress and checks for
    /// cancellation.
    static let partSize = 1_000

    /// Returns the first step that iterates over the numbers.
    static func firstStep(_ isTrial: Bool) -> Step { isTrial ? .checking : .working }

    /// Whether a partial result is rolled back. Only allocations can be rolled back.
    var isUndone: Bool { isAllOrNothing && operation.isTaking }

    var request: RegistryRequest { RegistryRequest(id: requestID, caller: caller).asJob(since: createdAt) }

    /// Returns the spec for a subset of the job's numbers.
    func spec(_ selection: JobSpec.Selection) -> JobSpec {
        var spec = JobSpec(
            operation: operation,
            selection: selection,
            ocn: ocn,
            changes: newCustomer.map(changes.naming) ?? changes
        )
        (spec.locks, spec.days) = (locks, days)
        spec.isDryRun = step.isTrial
        if case .job(let id) = self.selection { spec.undone = id }
        // A release can have covered more carriers, and only the query tells whose release it was.
        if !wholeSelection.followsRelease { spec.carriers = carriers }
        return spec
    }

    private var wholeSelection: JobSpec.Selection {
        switch selection {
        case .range(let first): .range(first: first, count: total)
        case .matching(let query): .matching(query, count: total)
        case .holdings(let query): .holdings(resolved(query))
        case .job: .job
        }
    }

    func resolved(_ query: HoldingsQuery) -> HoldingsQuery {
        var query = query
        query.carriers = carriers
        if let selectedCustomer { query.customer = .id(selectedCustomer) }
        return query
    }

    /// Returns the job for an administrator who doesn't own it. Owners choose their IDs, so only the key is unique.
    func foreign(_ key: RegisterKey) -> BulkJob {
        var job = self
        (job.requestID, job.changes, job.isForeign) = (RequestID(key.text) ?? requestID, .none, true)
        return job
    }

    /// A copy of the job's spec with the dry-run option turned off, for use after a successful dry run.
    public var carriedOut: JobSpec {
        var spec = spec(wholeSelection)
        (spec.isDryRun, spec.isAllOrNothing) = (false, isAllOrNothing)
        return spec
    }

    /// Whether this is the same job at the same position, ignoring any cancellation request.
    func isAt(_ other: BulkJob) -> Bool {
        var own = self
        (own.isCancelled, own.problem) = (other.isCancelled, other.problem)
        return own == other
    }

    /// Whether a retried request describes the same job.
    func isSameJob(as other: BulkJob) -> Bool {
        operation == other.operation && hasSameSelection(as: other) && ocn == other.ocn && changes == other.changes
            && locks == other.locks && days == other.days && isDryRun == other.isDryRun
            && isAllOrNothing == other.isAllOrNothing
    }

    /// Whether two jobs select the same numbers. Only a query's filters are stored and compared, because restrictions
    /// from the caller's role are reapplied whenever the query runs.
    private func hasSameSelection(as other: BulkJob) -> Bool {
        guard case .holdings(let own) = selection, case .holdings(let others) = other.selection else {
            return selection == other.selection
        }
        return own.filters.elementsEqual(others.filters, by: ==)
    }

    /// Returns part of the job's range of numbers, or an empty array if the job does not select a range.
    func numbers(from first: Int, count: Int) -> [TelephoneNumber] {
        guard case .range(let start) = selection else { return [] }
        return (first..<min(first + count, total)).compactMap { start.advanced(by: $0) }
    }
}

extension BulkJob {
    init(_ spec: JobSpec, _ request: RegistryRequest, selection: Selection, total: Int, node: UInt16, now: Timestamp) {
        requestID = request.id
        caller = request.caller
        operation = spec.operation
        self.selection = selection
        ocn = spec.ocn
        carriers = spec.carriers
        changes = spec.changes
        (locks, days) = (spec.locks, spec.days)
        isDryRun = spec.isDryRun
        isAllOrNothing = spec.isAllOrNothing
        createdAt = now
        step =
            if case .holdings = selection { .listing } else { Self.firstStep(spec.isDryRun || spec.isAllOrNothing) }
        self.total = total
        self.node = node
        updatedAt = now
    }
}
