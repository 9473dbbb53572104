import Numbering

/// The result of importing some rows.
public struct ImportReport: Sendable {
    /// What the rows do to calls.
    package var routes: RouteImpact?
    package var routeWarnings: [RouteWarning] = []
    /// The number of rows that changed a record.
    public var changed = 0
    /// The number of rows that matched the existing records.
    public var unchanged = 0
    /// The rows that did not take effect, sorted by line.
    public var problems: [RowFailure] = []
    /// In a preview, the changed rows whose numbers the carrier already holds. The other changed rows are new numbers.
    public var overwrites: [ImportOverwrite] = []
    /// How many stored values of numbers were removed. A repeated request does not count them again.
    public var cleared = 0

    /// The customers that were added for the rows.
    package var newCustomers: [ListedCustomer] = []
    package var changedCustomers: [CustomerChange] = []
    /// How many of the changed rows overwrite a record. A release doesn't count.
    package var updated = 0
    /// How many of the changed rows are about disconnected numbers that are new to the registry, and start aging.
    package var aged = 0
    package var released: [TelephoneNumber] = []
    /// How many numbers leave their customer without being released.
    package var moved: Int = 0
    /// The ID by which a job can reclaim those numbers.
    package var releasedBy: RequestID?
    /// In a file that names customers, how many of its numbers in service end up without one.
    package var withoutCustomer = 0
    /// What a preview has to say about the rows as a whole.
    package var warnings: [String] = []

    /// The values of blocks, area codes or carriers that the rows overwrite.
    package var replaced: [(record: String, changes: [TableChange])] = []
    /// The due dates of the rows whose numbers their carrier is about to port in.
    package var portDates: [Timestamp] = []
    /// A migration's numbers by the state that their rows give, and by the one that they end up with.
    package var listed = NumberCounts()
    package var standing = NumberCounts()

    public init() {}

    /// How many of the numbers that lose their route stay in service.
    package var stranded: Int { routeWarnings.first { $0.kind == .noRoute }?.count ?? 0 }

    package typealias BalanceLine = (group: NumberCounts.Group, listed: Int, standing: Int)

    /// Compares a migration's file with the registry.
    package var balance: [BalanceLine] {
        (standing.groups + listed.groups.filter { standing[$0] == 0 }).map { ($0, listed[$0], standing[$0]) }
    }

    /// Adds the report of other rows.
    package mutating func add(_ other: ImportReport) {
        if let more = other.routes { routes = routes ?? RouteImpact(); routes?.add(more) }
        for count in [\Self.changed, \.unchanged, \.cleared, \.updated, \.aged, \.moved, \.withoutCustomer] {
            self[keyPath: count] += other[keyPath: count]
        }
        routeWarnings = RouteWarning.merged(routeWarnings + other.routeWarnings)
        problems += other.problems
        overwrites += other.overwrites
        newCustomers += other.newCustomers
        changedCustomers += other.changedCustomers
        released += other.released
        replaced += other.replaced
        portDates += other.portDates
        warnings += other.warnings.filter { !warnings.contains($0) }
        releasedBy = releasedBy ?? other.releasedBy
        listed.add(other.listed)
        standing.add(other.standing)
    }

    /// Notes the stored values among `changes`. A row that only fills in blanks overwrites nothing.
    package mutating func note(replacing changes: [TableChange], in record: String) {
        guard case let lost = changes.filter({ $0.old != nil && $0.old != $0.new }), !lost.isEmpty else { return }
        replaced.append((record, lost))
        updated += 1
        cleared += lost.count { $0.new == nil }
    }

    /// Why a row did not take effect, or may not have.
    public struct RowFailure: Sendable {
        public var line: Int
        package var reason: Reason
        /// What the user can do about the row, if its reason doesn't say.
        package var advice: String?

        package init(line: Int, reason: Reason) {
            self.line = line
            self.reason = reason
        }

        /// Whether importing the row again could give another result.
        package var isUndecided: Bool {
            switch reason {
            case .unknown, .unavailable: true
            case .malformed, .duplicate, .contradicts, .contested, .rejected: false
            }
        }
    }

    package enum Reason: Sendable {
        /// The row is malformed. The value describes the problem.
        case malformed(String)
        /// The row duplicates the row at the given line, which takes precedence.
        case duplicate(of: Int)
        /// The row and the one at the given line disagree, so neither is imported.
        case contradicts(Int)
        /// Other rows give the same numbers to somebody else. The value says which.
        case contested(String)
        case rejected(Refusal)
        /// The outcome is unknown. Import the row again to learn the outcome.
        case unknown
        /// This node could not attempt the change.
        case unavailable
    }

    /// Counts a row's outcome. A row written by an earlier attempt of the same request counts as changed.
    mutating func note<Record>(_ answer: BulkAnswer<Record>, line: Int, request: RegistryRequest) {
        switch answer {
        case .written: changed += 1
        case .other(let answer): note(answer, line: line, request: request)
        }
    }

    mutating func note<Record: RegistryRecord>(
        _ answer: Answer<Versioned<Record>>,
        line: Int,
        request: RegistryRequest
    ) {
        switch answer {
        case .success(let entry):
            let isOwn = entry.record.requests.entry(for: request.id, of: Requester(request.caller)) != nil
            if entry.isReplay, !isOwn { unchanged += 1 } else { changed += 1 }
        case .failure(let failure): note(failure: failure, line: line)
        }
    }

    mutating func note(_ watch: RouteWatch, isDryRun: Bool) {
        if isDryRun || watch.impact != RouteImpact() { routes = watch.impact }
    }

    mutating func note(changed overwrite: ImportOverwrite?) {
        changed += 1
        guard let overwrite else { return }
        overwrites.append(overwrite)
        cleared += overwrite.clearedCount
        if overwrite.isMove { moved += 1 }
        if overwrite.isRelease { released.append(overwrite.number) } else { updated += 1 }
    }

    mutating func note(failure: RequestFailure, line: Int) {
        switch failure {
        case .rejected(let refusal): problems.append(RowFailure(line: line, reason: .rejected(refusal)))
        case .unknown: problems.append(RowFailure(line: line, reason: .unknown))
        case .unavailable, .unreadable, .tooLarge: problems.append(RowFailure(line: line, reason: .unavailable))
        }
    }
}
