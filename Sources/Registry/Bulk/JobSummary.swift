import Numbering
import Replication
import Wire

/// An entry in the list of jobs: a background job, a job that ran while its client waited, or an import.
///
/// A background job's summary comes from its `BulkJob`. The others have none, so their summary is a record of its own,
/// stored and erased like a job. A summary names the fields that a job set, but not their values.
public struct JobSummary: Equatable, Sendable {
    public let id: RequestID
    /// A job's operation, or an `ImportKind.jobName`.
    public let kind: String
    /// The account or API key that started the job.
    public let actor: String
    /// The carrier of a job that a system administrator sees, if it is another's.
    package private(set) var carrier: OCN?
    private var isForeign: Bool = false
    public let createdAt: Timestamp
    public package(set) var updatedAt: Timestamp
    public internal(set) var fields: [String] = []
    public internal(set) var step = BulkJob.Step.done
    /// Whether there is a `BulkJob` with this ID, which has the result for each number.
    public internal(set) var isBackground = false
    public package(set) var isDryRun = false
    public package(set) var total = 0
    public package(set) var position = 0
    /// The count of numbers or rows that were changed, or that a dry run would change.
    public package(set) var done = 0
    public package(set) var rejected = 0
    /// `nil` unless this is an import.
    package var importState: ImportState?
    package var file: String?
    /// The node that has an import's file and report.
    package var node: UInt16?
    /// How many numbers an import released.
    package var released = 0
    /// How many customers an import or an undo added, changed or removed.
    package var customers: Int = 0
    /// The lines and reasons of an import's first rejected rows, without their values.
    package var reasons: [String] = []
    /// A hash of the `Caller.principal` whose list has the job.
    let owner: String
    /// See `BulkJob.company`.
    private(set) var company: String?

    package static let reasonLimit = 50
    /// How long a finished job can be read and undone.
    static let keptDays: Int = 30
    private static let tag = "job-summary 1"

    static func owner(_ caller: Caller) -> String { Hexadecimal.hash("jobs of \(caller.principal)", bytes: 8) }

    /// The key of a summary that is a record of its own.
    var key: RegisterKey { Self.key(id, kind: kind, owner: owner) }

    static func key(_ id: RequestID, kind: String, owner: String) -> RegisterKey {
        RegisterKey(RegisterKeys.jobPrefix + Hexadecimal.hash("summary \(owner) \(kind) \(id)", bytes: 16))
    }

    package var importKind: ImportKind? { ImportKind.allCases.first { $0.jobName == kind } }

    /// How many rows of an import have not been processed.
    package var remaining: Int? { importState.map { _ in max(total - position, 0) } }

    /// Whether the job has ended with changes that its owner can undo.
    package var isUndoable: Bool {
        (importState?.isEnd ?? step.isEnd) && !isDryRun && done + customers > 0 && importKind ?? .numbers == .numbers
            && !isForeign
    }

    var isEndedPreview: Bool { isDryRun && step.isEnd }

    var content: [UInt8] {
        var lines = JobLines()
        lines.add("job", id.text, kind, actor, owner, step.rawValue, "\(createdAt)", "\(updatedAt)")
        lines.add("counts", "\(importState == nil ? total : position)", "\(done)", "\(rejected)")
        if let importState, let remaining {
            lines.add("remaining", "\(remaining)")
            lines.add("import", importState.rawValue, node.map { "\($0)" } ?? "", file ?? "")
        }
        if released > 0 { lines.add("released", "\(released)") }
        if customers > 0 { lines.add("customers", "\(customers)") }
        if !reasons.isEmpty { lines.add("reasons", reasons) }
        if let company { lines.add("sealed", company, "\(position)", "\(isDryRun)") }
        lines.add("fields", fields)
        return Array((Self.tag + "\n" + lines.text).utf8)
    }
}

extension JobSummary {
    package init(_ id: RequestID, kind: String, by caller: Caller, at now: Timestamp) {
        self.id = id
        self.kind = kind
        actor = caller.actor
        owner = Self.owner(caller)
        createdAt = now
        updatedAt = now
    }

    package init(_ job: BulkJob) {
        self.init(job.requestID, kind: job.operation.rawValue, by: job.caller, at: job.createdAt)
        (updatedAt, company) = (job.updatedAt, job.company)
        (carrier, isForeign) = (job.isForeign ? job.caller.ocn : nil, job.isForeign)
        fields = job.changes.texts.map(\.name)
        (step, isBackground, isDryRun) = (job.step, true, job.isDryRun)
        (total, position, customers) = (job.total, job.position, job.customers.done)
        (done, rejected) = (job.isDryRun ? job.counts.possible : job.counts.done, job.counts.rejected)
    }

    /// Decodes a summary or summarizes a job. Returns `nil` if the content is erased or this node cannot read it.
    init?(content: [UInt8]) {
        if let job = BulkJob(content: content) {
            self.init(job)
            return
        }
        guard let text = String(validating: SealedJob(content: content)?.summary ?? content, as: UTF8.self),
            text.hasPrefix(Self.tag + "\n"),
            let lines = JobLines(text.dropFirst(Self.tag.utf8.count + 1)), let job = lines["job"], job.count >= 7,
            let id = RequestID(job[0]), let step = BulkJob.Step(rawValue: job[4]), let created = Timestamp(job[5]),
            let updated = Timestamp(job[6]), let counts = lines["counts"]?.compactMap({ Int($0) }), counts.count >= 3
        else { return nil }
        self.init(id: id, kind: job[1], actor: job[2], createdAt: created, updatedAt: updated, owner: job[3])
        self.step = step
        (total, position, done, rejected) = (counts[0], counts[0], counts[1], counts[2])
        total += lines["remaining"]?.first.flatMap { Int($0) } ?? 0
        if let values = lines["import"], values.count >= 3 {
            (importState, node) = (ImportState(rawValue: values[0]) ?? .failed, UInt16(values[1]))
            file = values[2].isEmpty ? nil : values[2]
        } else if importKind != nil {
            importState = position < total ? .interrupted : .done
        }
        released = lines["released"]?.first.flatMap { Int($0) } ?? 0
        customers = lines["customers"]?.first.flatMap { Int($0) } ?? 0
        reasons = lines["reasons"] ?? []
        fields = lines["fields"] ?? []
        if let sealed = lines["sealed"], sealed.count >= 3 {
            (company, position, isDryRun, isBackground) = (sealed[0], Int(sealed[1]) ?? 0, sealed[2] == "true", true)
        }
    }
}
