import Formats
import Numbering
import RegistryClient
import RegistryContract

/// An import, and the node that is asked about it.
struct FollowedImport: Sendable {
    private(set) var model: Model<API.Import>
    let node: Int
    let client: RegistryClient

    /// After this many unanswered questions in a row, the node counts as lost.
    private static let missLimit: Int = 5

    /// Returns `nil` if the ID is an order's, or if no node knows it. Every node is asked, because only one has the report.
    static func find(_ id: String, _ client: RegistryClient) async -> FollowedImport? {
        guard (try? await client.v1.orders.show(id) { $0.limit = 1 }) == nil else { return nil }
        var found: [FollowedImport] = []
        for node in client.configuration.nodes.indices {
            if let model = try? await ask(client.v1.imports.show.request(id), at: node, client) {
                found.append(FollowedImport(model: model, node: node, client: client))
            }
        }
        return found.first { $0.model.report != nil } ?? found.max { $0.model.position < $1.model.position }
    }

    private static func ask(_ request: ClientRequest, at node: Int, _ client: RegistryClient) async throws(ClientError)
        -> Model<API.Import>
    {
        try client.checked(try await client.value(request, at: node).get(), from: node)
    }

    func print(_ output: OutputOptions) {
        let members = (model.json.members ?? []).filter { output.format == .json || $0.name != "report" }
        RecordPrinter("id", columns: members.map(\.name), output).show(.object(members))
        if output.format == .table, !output.quiet { ImportPrinter(model)?.print() }
        if model.state == .interrupted {
            Terminal.say(
                "The import's node stopped, and may have written more than these counts. Import the file again to finish it."
            )
        }
    }

    /// Returns `nil` if the node is gone, or no longer has the file.
    func confirmed() async throws -> FollowedImport? {
        do {
            let job = try await Self.ask(client.v1.imports.confirm.request(model.id), at: node, client)
            return FollowedImport(model: job, node: node, client: client)
        } catch {
            guard error.problem?.status ?? 404 == 404 else { throw error }
            return nil
        }
    }

    /// Stops the job, or deletes a preview's file. The node does the latter by itself later, so a failure is ignored.
    @discardableResult
    func discard() async -> Bool {
        (try? await Self.ask(client.v1.imports.cancel.request(model.id), at: node, client)) != nil
    }

    /// Shows progress until the job ends. Returns `false` if the node is lost. Canceling the task stops the job.
    mutating func follow(isQuiet: Bool, stopsJob: Bool = true) async throws -> Bool {
        let noun: String = model.kind?.noun ?? "rows"
        var (bar, misses) = (ProgressBar(noun: noun + (model.isDryRun ? " checked" : ""), isQuiet: isQuiet), 0)
        defer { bar.end() }
        var mayStop: Bool = stopsJob
        while model.state?.isEnd == false {
            let asked: ContinuousClock.Instant = .now
            // A task of its own can still ask after Ctrl-C. A second request to stop could delete the ended job's report.
            if Task.isCancelled, mayStop { mayStop = await !Task { [self] in await discard() }.value }
            let answer = await Task { [self] in
                try await Self.ask(client.v1.imports.show.request(model.id) { $0.wait = 1 }, at: node, client)
            }.result
            switch answer {
            case .success(let job): (model, misses) = (job, 0)
            case .failure(let error):
                if let status = (error as? ClientError)?.problem?.status, status != 404 { throw error }
                misses += 1
                guard misses < Self.missLimit else { return false }
            }
            let fraction: Double = Double(model.position) / Double(max(model.total, 1))
            bar.show(count: model.position, fraction: fraction)
            // Only the job's own node waits before it answers.
            if model.state?.isEnd == false { try? await Task.sleep(until: asked + .milliseconds(500)) }
        }
        return true
    }
}
