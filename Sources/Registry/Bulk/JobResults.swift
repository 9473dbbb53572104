import Numbering
import Replication

/// What became of the numbers in one part of a job. Their records move on, so they can't tell later.
///
/// Each distinct outcome has a line, and so has each run of numbers: the first number, the count and the outcome's index.
struct JobResults {
    let step: BulkJob.Step
    var results: [JobReport.Result]

    private static let steps: [BulkJob.Step] = [.checking, .working, .undoing]

    static func key(_ job: BulkJob, part: Int) -> RegisterKey {
        JobPlan.key("results \(job.caller.principal) \(job.requestID) \(part)")
    }

    /// Returns what to store, or `nil` if another node has taken the job to a later step.
    func following(_ stored: JobResults?) -> JobResults? {
        guard var earlier = stored?.results, let former = stored?.step else { return self }
        guard Self.steps.drop(while: { $0 != former }).contains(step) else { return nil }
        guard step == .undoing else { return self }
        let released = Set(results.map(\.number))
        for index in earlier.indices where released.contains(earlier[index].number) {
            earlier[index].outcome = .released
        }
        return JobResults(step: step, results: earlier)
    }

    var content: [UInt8] {
        var lines = JobLines()
        lines.add("job-results", step.rawValue)
        var known: [[String]: Int] = [:]
        var rest = results[...]
        while let first = rest.first {
            let count = rest.enumerated().prefix {
                $1.outcome == first.outcome && $1.number == first.number.advanced(by: $0)
            }.count
            let words = first.outcome.words
            if known[words] == nil {
                known[words] = known.count
                lines.add("o", words)
            }
            lines.add("n", first.number.digits, "\(count)", "\(known[words] ?? 0)")
            rest = rest.dropFirst(count)
        }
        return Array(lines.text.utf8)
    }
}

extension JobResults {
    init?(content: [UInt8]) {
        guard let lines = JobLines(String(decoding: content, as: UTF8.self)),
            let step = lines["job-results"]?.first.flatMap(BulkJob.Step.init)
        else { return nil }
        self.init(step: step, results: [])
        let outcomes = lines.all("o").map(JobReport.Outcome.init(words:))
        for run in lines.all("n") {
            guard run.count == 3, let first = TelephoneNumber(digits: run[0]), let count = UInt16(run[1]),
                let index = Int(run[2]), outcomes.indices.contains(index)
            else { return nil }
            results += (0..<Int(count)).compactMap(first.advanced).map { .init(number: $0, outcome: outcomes[index]) }
        }
    }
}

extension JobReport.Outcome {
    fileprivate var words: [String] {
        switch self {
        case .done(let version): ["done", "\(version)"]
        case .rejected(let refusal): refusal.words
        case .released: ["released"]
        case .skipped, .unknown, .unavailable: ["unknown"]
        }
    }

    fileprivate init(words: [String]) {
        switch words.first {
        case "done": self = .done(version: words.last.flatMap { UInt64($0) } ?? 0)
        case "released": self = .released
        default: self = Refusal(words: words).map(Self.rejected) ?? .unknown
        }
    }
}
