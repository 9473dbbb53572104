import ArgumentParser
import Formats
import RegistryClient
import RegistryContract

/// Shows a large order's progress until it finishes.
struct OrderFollower {
    let client: RegistryClient
    let output: OutputOptions
    /// The carrier that the order names, as the user typed it.
    var ocn: String?

    /// Prints the results of an order that was processed immediately, or follows its job. `wanted` is how many numbers
    /// were ordered, and defaults to the count of results.
    func show(_ response: Model<API.OrderResponse>, wanted: Int?, isSearch: Bool) async throws {
        if let report = response.report {
            try OrderPrinter(options: output).show(report, wanted: wanted, isSearch: isSearch)
        }
        if let job = response.job { try await follow(job.id) }
    }

    /// Follows the order, and exits with a failure status unless every number succeeded.
    func follow(_ id: String) async throws { try await end(wait(for: id)) }

    /// Shows the order's progress, and returns it once it has ended.
    func wait(for id: String) async throws -> Model<API.OrderJob> {
        var bar = ProgressBar(noun: "numbers", isQuiet: output.quiet)
        var first: Int?
        while true {
            let job = try await progress(id)
            first = first ?? job.position
            guard [.listing, .checking, .working, .undoing].contains(job.state) else {
                bar.end()
                return job
            }
            bar.show(
                count: job.position,
                countHere: job.position - (first ?? 0),
                fraction: Double(job.position) / Double(max(job.total, 1))
            )
            try await Task.sleep(for: .milliseconds(300))
        }
    }

    /// Fetches a job with as few results as a node allows.
    func progress(_ id: String) async throws -> Model<API.OrderJob> {
        try await client.v1.orders.show(id) { $0.limit = 1 }
    }

    private func explainEmptySelection() async {
        Terminal.say("No number matched.")
        guard let ocn else { return }
        do { _ = try await client.v1.carriers.show(ocn) } catch {
            guard error.problem?.code == ProblemCode.noSuchResource.rawValue else { return }
            Terminal.say("The carrier \(ocn) is unknown. Check --ocn against: e164 ocn list")
        }
    }

    /// A person gets `summary` in place of the fields of a job that ran to its end.
    func end(_ job: Model<API.OrderJob>, summary: String? = nil) async throws {
        if let summary, output.format == .table, !output.quiet, [.done, .notDone].contains(job.state) {
            StandardOutput.write(line: summary)
        } else {
            print(job)
        }
        if [.done, .notDone].contains(job.state), job.total == 0, job.customers == nil, !output.quiet {
            await explainEmptySelection()
        }
        if job.state == .notDone { Terminal.say("No number was changed.") }
        if !output.quiet { Terminal.say("To see each number's result, run: e164 order show \(job.id) --results") }
        // A dry run ends in the state `not-done`. A failed all-or-nothing order ends in the same state, but has
        // rejected numbers.
        guard [.done, .notDone].contains(job.state), job.counts.rejected == 0 else { throw ExitStatus.refused.code }
    }

    /// Prints a job without its results.
    func print(_ job: Model<API.OrderJob>) {
        var job = job
        job[json: \.items] = nil
        job[json: \.next] = nil
        let undo = job.undo
        // A person gets the command instead.
        if output.format == .table { job.undo = nil }
        // This counts allocations that were taken back. After a release, its zero would read as if nothing was released.
        if output.format == .table, undo != nil { job.counts[json: \.released] = nil }
        let columns = ["id", "state", "position", "total", "counts", "node", "createdAt", "updatedAt"]
        RecordPrinter("id", columns: columns, output).show(job)
        if output.quiet, let problem = job.problem { Terminal.say(problem) }
        OrderPrinter(options: output).explain(undo)
    }
}
