import Formats
import RegistryContract

extension EndpointCall where Path == String, Input == API.NoQuery {
    /// Waits for a change that the nodes finish in the background: closing an area code or OCN, or moving a block.
    ///
    ///     let block = try await client.v1.blocks.reclaim("1212736-1")
    ///     let final = try await client.v1.blocks.show.settled(block, "1212736-1")
    ///
    /// - Parameters:
    ///   - record: The response to the change.
    ///   - key: The record's key, such as `9104`.
    ///   - report: Called with the pending nodes whenever they change.
    /// - Returns: The final record. If `ClientConfiguration.timeout` passes or no node responds, the last record seen,
    ///   which still has `waitingFor`.
    /// - Throws: A `ClientError` if the final record does not match the contract.
    public func settled(
        _ record: Model<Output>,
        _ key: String,
        report: (_ nodes: [Int]) -> Void = { _ in }
    ) async throws(ClientError) -> Model<Output> {
        try client.checked(await client.settled(record.json, polling: request(key), report: report))
    }
}

extension RegistryClient {
    package func settled(_ record: JSONValue, polling request: ClientRequest, report: ([Int]) -> Void) async
        -> JSONValue
    {
        let end = ContinuousClock.now + configuration.timeout
        var latest = record
        var reported: [Int] = []
        while let nodes = try? Model<API.Deactivation>(checking: latest).waitingFor, !configuration.isDryRun {
            if nodes != reported { report(nodes) }
            reported = nodes
            guard ContinuousClock.now < end, (try? await Task.sleep(for: .milliseconds(100))) != nil else { break }
            guard let next = try? await value(request) else { break }
            // Keep the members that only the first response had, such as a block's contaminated numbers.
            let kept = (record.members ?? []).filter { next[$0.name] == nil && $0.name != "waitingFor" }
            latest = .object((next.members ?? []) + kept)
        }
        return latest
    }
}
