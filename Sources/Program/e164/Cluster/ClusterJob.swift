import Commands
import RegistryClient
import RegistryContract

extension RegistryClient {
    /// Starts a backup or a verification on the first node that responds, and polls that node until the job finishes.
    ///
    /// `progress` reads the job's state and the number of finished records from a report.
    func runJob<Report>(
        start: EndpointCall<Void, API.NoQuery, Report>,
        poll: EndpointCall<Void, API.NoQuery, Report>,
        progress: (Model<Report>) -> (job: Model<API.ClusterJob>, records: Int)
    ) async throws -> Model<Report> {
        var bar = ProgressBar(noun: "records")
        defer { bar.end() }
        var last: ClientError?
        for node in configuration.nodes.indices {
            var answer = await start.answer(at: node)
            while let (job, count) = try? progress(answer.get()), job.state == .running {
                bar.show(count: count, fraction: min(1, Double(count) / Double(max(1, job.atMost))))
                try await Task.sleep(for: .milliseconds(100))
                answer = await poll.answer(at: node)
            }
            switch answer {
            case .success(let report): return report
            case .failure(.refused(let problem)): throw ClientError.refused(problem)
            case .failure(let error): last = error
            }
        }
        throw last ?? UsageProblem("No nodes are configured.")
    }
}
