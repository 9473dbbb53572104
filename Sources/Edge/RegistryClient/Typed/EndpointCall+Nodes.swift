import Formats
import RegistryContract

/// Requests to particular nodes, for endpoints at which each node answers for itself. These requests never fail over.
extension EndpointCall where Path == Void {
    /// Sends the request to the node that has this index in the configuration.
    public func answer(
        at node: Int,
        _ fill: (inout Model<Input>) -> Void = { _ in }
    ) async -> Result<Model<Output>, ClientError> {
        checked(await client.value(request((), fill), at: node), from: node)
    }

    /// Sends the request to every node, and returns the responses in configuration order.
    public func answers() async -> [(node: String, answer: Result<Model<Output>, ClientError>)] {
        await client.answers(to: request(())).enumerated().map { ($1.node, checked($1.answer, from: $0)) }
    }

    private func checked(_ answer: Result<JSONValue, ClientError>, from node: Int) -> Result<Model<Output>, ClientError>
    {
        Result { () throws(ClientError) in try client.checked(try answer.get(), from: node) }
    }
}

extension RegistryClient {
    /// Runs `body` with a copy of this client that connects to other nodes, such as members that the cluster reports.
    ///
    /// - Parameters:
    ///   - nodes: The nodes' URLs.
    ///   - timeout: The request timeout, or `nil` for this client's.
    ///   - body: The requests to make.
    /// - Returns: The result of `body`, or `nil` if `nodes` is empty or the CA file is no longer readable.
    package func asking<Answer>(
        _ nodes: [String],
        timeout: Duration? = nil,
        _ body: (RegistryClient) async -> Answer
    ) async -> Answer? {
        var configuration = configuration
        configuration.nodes = nodes
        if let timeout { configuration.timeout = timeout }
        guard !nodes.isEmpty, let client = try? RegistryClient(configuration) else { return nil }
        let answer = await body(client)
        await client.shutdown()
        return answer
    }

    /// Sends a request to each node and returns the responses in configuration order. Never fails over.
    func answers(to request: ClientRequest) async -> [(node: String, answer: Result<JSONValue, ClientError>)] {
        await withTaskGroup(of: (Int, Result<JSONValue, ClientError>).self) { group in
            for node in configuration.nodes.indices {
                group.addTask { (node, await self.value(request, at: node)) }
            }
            var answers: [Int: Result<JSONValue, ClientError>] = [:]
            for await (node, answer) in group { answers[node] = answer }
            return configuration.nodes.indices.compactMap { node in
                answers[node].map { (configuration.nodes[node], $0) }
            }
        }
    }

    /// Sends a request to one node. Never fails over.
    package func value(_ request: ClientRequest, at node: Int) async -> Result<JSONValue, ClientError> {
        let name = configuration.nodes[node]
        let limit = request.attemptTimeout ?? configuration.attemptTimeout
        switch Verdict(await attempt(request, at: node, within: limit), isWrite: false) {
        case .done(let response):
            do throws(ClientError) {
                return .success(try response.understood(node: name))
            } catch {
                return .failure(error)
            }
        case .refused(let problem): return .failure(.refused(problem.namingOlderRelease(at: name, for: request)))
        case .tryNext(_, .some(let problem)) where problem.status == 401: return .failure(.refused(problem))
        case .tryNext(let reason, _), .unknown(let reason):
            return .failure(.unavailable([NodeFailure(node: name, reason: reason)]))
        }
    }
}
