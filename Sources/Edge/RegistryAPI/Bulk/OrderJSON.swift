import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Counts an order's numbers by outcome.
struct OrderCounts {
    var done = 0
    var possible = 0
    var rejected = 0
    var released = 0
    var skipped = 0
    var unknown = 0
    var unavailable = 0

    mutating func add(_ outcome: JobReport.Outcome, isDryRun: Bool) {
        switch outcome {
        case .done:
            if isDryRun { possible += 1 } else { done += 1 }
        case .rejected: rejected += 1
        case .released: released += 1
        case .skipped: skipped += 1
        case .unknown: unknown += 1
        case .unavailable: unavailable += 1
        }
    }

    var model: Model<API.OrderCounts> {
        Model {
            $0.done = done
            $0.rejected = rejected
            $0.unknown = unknown
            $0.unavailable = unavailable
            $0.possible = possible
            $0.skipped = skipped
            $0.released = released
        }
    }
}

extension Model<API.OrderJob> {
    /// Describes a large order's progress, without its results.
    init(_ job: BulkJob) {
        let counts = OrderCounts(
            done: job.counts.done,
            possible: job.counts.possible,
            rejected: job.counts.rejected,
            released: job.counts.released,
            unknown: job.counts.unknown,
            unavailable: job.counts.unavailable
        )
        self.init {
            $0.id = job.requestID.text
            $0[text: \.state] = job.step.rawValue
            $0.isCancelled = job.isCancelled
            $0.problem = job.problem
            $0.undo =
                job.isForeign || counts.done + (job.isDryRun ? 0 : job.customers.done) == 0
                ? nil : .init(kind: job.operation.rawValue, job.requestID)
            if job.customers.done + job.customers.left > 0 {
                $0.customers = .init { ($0.done, $0.left) = (job.customers.done, job.customers.left) }
            }
            $0.warnings = ReclaimWarning(partlyRestored: job.partlyRestored).map { [$0.model] }
            $0.routes = job.isDryRun || job.countsRoutes ? .init(job.routes) : nil
            $0.carriers = job.changedCarriers.isEmpty ? nil : job.changedCarriers.sorted()
            for warning in job.routeWarnings { $0.warnings = ($0.warnings ?? []) + [.init(warning)] }
            $0.total = job.total
            $0.position = job.position
            $0.counts = counts.model
            $0.node = Int(job.node)
            $0.createdAt = job.createdAt
            $0.updatedAt = job.updatedAt
            $0.items = []
            $0.next = nil
        }
    }
}

extension Model<API.OrderUndo> {
    init(kind: String, _ id: RequestID) {
        let isRelease: Bool = kind == JobSpec.Operation.release.rawValue
        self.init {
            $0.operation = (isRelease ? JobSpec.Operation.reclaim : .undo).rawValue
            if isRelease { $0.held = .init { $0.releasedBy = id.text } } else { $0.undoes = id.text }
        }
    }
}

extension Model<API.JobSummary> {
    init(_ job: JobSummary) {
        self.init {
            $0.id = job.id.text
            $0.kind = job.kind
            $0.name = job.file
            switch job.importState {
            case nil, .done: $0[text: \.state] = job.step.rawValue
            case let state?: $0.state = state.isEnd ? .canceled : .working
            }
            $0.isBackground = job.isBackground
            $0.isDryRun = job.isDryRun
            $0.fields = job.fields
            $0.total = job.total
            $0.position = job.position
            $0.done = job.done
            $0.rejected = job.rejected
            $0.remaining = job.remaining
            $0.undo = job.isUndoable ? .init(kind: job.kind, job.id) : nil
            $0.actor = job.actor
            $0.ocn = job.carrier
            $0.createdAt = job.createdAt
            $0.updatedAt = job.updatedAt
        }
    }
}

extension JSONWriter {
    /// Writes a job or a report, with `results` before the results that the model has. A model for each of 10,000
    /// results would slow the order.
    mutating func order(_ order: Model<some APIShape>, results: [JobReport.Result], isDryRun: Bool) {
        beginObject()
        for member in order.json.members ?? [] {
            name(member.name)
            guard member.name == "results" else {
                value(member.value)
                continue
            }
            beginArray()
            for result in results { orderResult(result, isDryRun: isDryRun) }
            for result in member.value.elements ?? [] { value(result) }
            endArray()
        }
        endObject()
    }

    /// Writes the outcome for one number of an order. A rejection includes its problem's code and detail.
    mutating func orderResult(_ result: JobReport.Result, isDryRun: Bool) {
        beginObject()
        member("number", result.number.description)
        switch result.outcome {
        case .done(let version):
            member("outcome", isDryRun ? "possible" : "done")
            if !isDryRun { member("version", version) }
        case .rejected(let refusal):
            member("outcome", "rejected")
            reason(Problem(refused: refusal))
        case .released: member("outcome", "released")
        case .skipped: member("outcome", "skipped")
        case .unknown: member("outcome", "unknown")
        case .unavailable: member("outcome", "unavailable")
        }
        endObject()
    }

    /// Writes a problem's code, detail and extension members into the current JSON object.
    mutating func reason(_ problem: Problem) {
        member("code", problem.code.rawValue)
        member("detail", problem.detail)
        problem.writeMembers(to: &self)
    }
}
